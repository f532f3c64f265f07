import { Autocomplete, type AutocompleteProps } from '@mantine/core';
import { useState } from 'react';
import type { ImportQuestion } from '@/bridge/api.gen';
import { type Catalogue, lookUp } from '@/lib/i18n';
import { zoneNames } from '@/lib/zone';
import { useText } from '@/state/language';
import { Select } from '@/ui/inputs/Select';
import { describedBelow, Doubt } from './Doubt';
import { answerKey, type Corrections, isOpen } from './useCorrections';

/** Returns a question's label, which for one about a column begins with its heading. */
export function questionLabel(t: Catalogue, { about, column }: ImportQuestion): string {
  if (column !== undefined) return `${column}: ${lookUp(t.importExport.columnFormats, about) ?? about}`;
  return lookUp(t.importExport.questions, about) ?? about;
}

function choiceLabel(t: Catalogue, { about }: ImportQuestion, key: string, sample: string): string {
  // Any range can be a rating scale, any row the header, and statuses are configured, so the samples name these choices.
  if (sample !== '' && ['ratings', 'status', 'headings'].includes(about)) return sample;
  const isFromFile = about === 'sheet' || (about === 'title' && key !== '#values');
  const name = isFromFile ? key : lookUp(about === 'unit' ? t.importExport.units : t.importExport.answers, key);
  return [name ?? key, sample].filter((part) => part !== '').join(': ');
}

/** Answers a question about a table, or changes a setting. An open question is marked, and shows its suggestion. */
export function QuestionInput({ question, corrections }: { question: ImportQuestion; corrections: Corrections }) {
  const t = useText();
  const { about, column, suggested, choices } = question;
  const key = answerKey(question);
  const current = question.answer ?? suggested;
  const props = {
    // Another sheet has its header in another line.
    ...corrections.bind(key, current, (answer) => ({
      answers: { [key]: answer, ...(about === 'sheet' && { headings: '' }) },
    })),
    size: 'xs',
    label: column === undefined ? questionLabel(t, question) : lookUp(t.importExport.columnFormats, about),
    'aria-label': questionLabel(t, question),
    placeholder: t.importExport.choose,
    inputWrapperOrder: describedBelow,
    description: isOpen(question) && (
      <Doubt reason={suggested === undefined ? t.importExport.doubts.unanswered : t.importExport.doubts.suggested} />
    ),
  };
  if (about === 'zone') return <TypedAnswer {...props} data={zoneNames('')} />;
  if (about === 'currency') return <TypedAnswer {...props} data={Intl.supportedValuesOf('currency')} />;
  const isListed = current === undefined || choices.some((choice) => choice.key === current);
  const data = [...(isListed ? [] : [{ key: current, sample: '' }]), ...choices].map((choice) => ({
    value: choice.key,
    label: choiceLabel(t, question, choice.key, choice.sample),
  }));
  return <Select {...props} data={data} />;
}

interface TypedAnswerProps extends Omit<AutocompleteProps, 'value' | 'onChange'> {
  value: string | null;
  onChange: (value: string) => void;
}

/** Takes any text, and passes it on when the user picks a completion, presses Enter or leaves the field. */
function TypedAnswer({ value, onChange, ...props }: TypedAnswerProps) {
  const [typed, setTyped] = useState<string | null>(null);
  const submit = (text: string | null) => {
    setTyped(null);
    if (text !== null && text.trim() !== (value ?? '')) onChange(text.trim());
  };
  return (
    <Autocomplete
      {...props}
      limit={8}
      openOnFocus={false}
      value={typed ?? value ?? ''}
      onInput={(event) => {
        setTyped(event.currentTarget.value);
      }}
      onOptionSubmit={submit}
      onBlur={() => {
        submit(typed);
      }}
      onKeyDown={({ key, currentTarget }) => {
        if (key === 'Enter' && !currentTarget.hasAttribute('aria-activedescendant')) submit(typed);
      }}
    />
  );
}
