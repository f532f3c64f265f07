import { Button, TextInput } from '@mantine/core';
import { useEffect, useState } from 'react';
import type { ImportColumn, ImportTable } from '@/bridge/api.gen';
import type { ImportCorrections } from '@/bridge/types';
import { fieldLabel, labelFromKey, lookUp } from '@/lib/i18n';
import { useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { useImportableKinds } from '@/records/kinds';
import { Table } from '@/ui/Table';
import { Select } from '@/ui/inputs/Select';
import { ColumnMappings, hasOwnField, skipOption } from './ColumnMappings';
import classes from './exchange.module.css';
import { KindSelect } from './KindSelect';
import { Outcome } from './Outcome';
import { columnCorrections, fileQuestions, useCorrectedTable } from './useCorrectedTable';

/** The pseudo-field for a column that says whether a row is an incident, request, problem or change. */
const ticketKind = 'ticket_kind';
const ticketKinds = ['incident', 'request', 'problem', 'change'];

interface Props {
  importId: string;
  table: ImportTable;
  /** Checks the file again with the corrections applied. */
  correct: (corrections: ImportCorrections) => void;
  /** Reads the file anew with another answer to one of `fileQuestions`. */
  reread: (about: string, answer: string) => void;
  /** Reports whether there are corrections that have not been checked yet. */
  onTouched?: (touched: boolean) => void;
}

/** A wider table lists only the columns that have values or a field. */
const allColumnsMax = 100;
/** These have defaults that suit nearly every import, so they stand apart from what must be confirmed. */
const optionQuestions = ['zone', 'edited', 'inactive'];
/** Any range can be a rating scale, any row the header, and statuses are configured, so the samples name these choices. */
const isNamedBySample = (about: string, key: string) =>
  about === 'ratings' || about === 'status' || (about === 'headings' && key !== 'absent');

/**
 * Shows how an imported table is interpreted, and lets the user answer questions and correct the record kind and the column and value
 * mappings. Everything that is in doubt comes first, with the likeliest answer preselected, and is confirmed at once. A new kind is passed
 * to `correct` immediately, and the other corrections when the user asks for a new check.
 */
export function TableLayout({ importId, table: planned, correct, reread, onTouched }: Props) {
  const t = useText();
  const [columns, setColumns] = useState<Record<string, string>>({});
  const [words, setWords] = useState<Record<string, Record<string, string>>>({});
  const { table, isFetching } = useCorrectedTable(importId, planned, columns);
  const isConfirming = table.questions.some((question) => question.about === 'columns');
  const hasSuggestions = table.questions.some((question) => question.about === 'values');
  const [given, setGiven] = useState<Record<string, string>>({});
  const answers: Record<string, string> = hasSuggestions ? { values: 'suggested', ...given } : given;
  const unanswered = table.questions.some(
    (question) => (question.answer ?? '') === '' && answers[question.about] === undefined,
  );
  const changed =
    [columns, words].some((corrections) => Object.keys(corrections).length > 0) ||
    table.questions.some(({ about, answer }) => (answers[about] ?? answer) !== answer);
  useEffect(() => {
    onTouched?.(changed);
  }, [changed, onTouched]);
  const doubtful = table.columns.filter((column) => column.doubt !== undefined);
  const preselected = new Set(planned.columns.filter((column) => hasOwnField(column)).map(({ name }) => name));
  const isListed = ({ field, samples }: ImportColumn) =>
    table.columns.length <= allColumnsMax || field !== undefined || samples.length > 0;
  const certain = table.columns.filter(
    (column) => isListed(column) && !doubtful.some(({ name }) => name === column.name),
  );
  const corrections = {
    ...columnCorrections(planned, columns),
    words,
    answers: isConfirming ? { ...answers, columns: 'confirmed' } : answers,
  };
  const answer = (about: string, key: string) => {
    if (fileQuestions.includes(about)) reread(about, key);
    else setGiven({ ...given, [about]: key });
  };
  const questions = (isShown: (about: string) => boolean) => (
    <Questions table={table} isShown={isShown} answers={answers} words={words} answer={answer} />
  );
  const mappings = (caption: string, shown: readonly ImportColumn[]) => (
    <ColumnMappings
      caption={caption}
      table={table}
      columns={shown}
      chosen={columns}
      choose={(column, field) => {
        setColumns({ ...columns, [column]: field });
      }}
    />
  );
  const checkButton = (
    <div className={classes.line}>
      <Button
        variant={changed || isConfirming ? 'filled' : 'default'}
        onClick={() => {
          correct(corrections);
        }}
        disabled={!(changed || isConfirming) || unanswered || isFetching}
      >
        {isConfirming ? t.importExport.confirmColumns : t.importExport.checkAgain}
      </Button>
      {changed && !isConfirming && <span className="muted">{t.importExport.layoutChanged}</span>}
    </div>
  );
  const hasColumns = table.columns.length > 0 && table.fields.length > 0;
  return (
    <section aria-label={t.importExport.layout} aria-busy={isFetching} className={classes.plan}>
      {questions((about) => fileQuestions.includes(about))}
      {hasColumns && (
        <KindSelect
          table={table}
          choose={(kind) => {
            correct({ kind });
          }}
        />
      )}
      {mappings(t.importExport.questions.columns, [
        ...doubtful.filter(({ name }) => preselected.has(name)),
        ...doubtful.filter(({ name }) => !preselected.has(name)),
      ])}
      {questions((about) => ![...fileQuestions, ...optionQuestions, 'kind', 'columns'].includes(about))}
      {isConfirming && checkButton}
      {isConfirming && !unanswered && <Outcome importId={importId} corrections={corrections} />}
      {table.assumptions?.map((text) => (
        <p key={text} role="note" className={classes.hint}>
          {text}
        </p>
      ))}
      {hasColumns && mappings(doubtful.length > 0 ? t.importExport.otherColumns : t.importExport.columnsTitle, certain)}
      <ValueMappings
        table={table}
        chosen={words}
        suggests={answers['values'] === 'suggested'}
        choose={(field, word, key) => {
          setWords({ ...words, [field]: { ...words[field], [word]: key } });
        }}
      />
      {questions((about) => optionQuestions.includes(about))}
      {!isConfirming && checkButton}
    </section>
  );
}

/** Returns a function that lists what the values in a table's field can become. */
function useChoices(table: ImportTable) {
  const t = useText();
  const kinds = useImportableKinds();
  const fields = useMeta()?.kinds.find((kind) => kind.name === table.kind)?.fields ?? [];
  return (field: string) =>
    field === ticketKind
      ? kinds
          .filter((kind) => ticketKinds.includes(kind.kind))
          .map((kind) => ({ value: kind.kind, label: kind.texts(t).singular }))
      : (fields.find((known) => known.name === field)?.choices ?? []).map((choice) => ({
          value: choice.key,
          label: t.term(choice.label),
        }));
}

/** Renders the importer's questions about a table, each as a dropdown, or as a text input if it has no choices. */
function Questions({
  table,
  isShown,
  answers,
  words,
  answer,
}: {
  table: ImportTable;
  isShown: (about: string) => boolean;
  answers: Record<string, string>;
  /** The values that the user has mapped, by field. They take the place of the suggestions. */
  words: Record<string, Record<string, string>>;
  answer: (about: string, key: string) => void;
}) {
  const t = useText();
  const choicesOf = useChoices(table);
  const suggestions = table.words.flatMap(({ field, word, suggested }) => {
    if (suggested === undefined) return [];
    const key = words[field]?.[word] ?? suggested;
    const label = key === '' ? t.importExport.doNotImport : choicesOf(field).find(({ value }) => value === key)?.label;
    return label === undefined ? [] : [`${word} → ${label}`];
  });
  return table.questions.map((question) => {
    if (!isShown(question.about)) return null;
    const label = t.importExport.questions[question.about];
    const value = answers[question.about] ?? question.answer ?? null;
    if (question.choices.length === 0)
      return (
        <TextInput
          key={question.about}
          label={label}
          value={value ?? ''}
          maw={320}
          onChange={(event) => {
            answer(question.about, event.currentTarget.value);
          }}
        />
      );
    return (
      <Select
        key={question.about}
        label={label}
        description={question.about === 'values' ? suggestions.join(', ') : undefined}
        placeholder={t.importExport.choose}
        required={(question.answer ?? '') === ''}
        value={value}
        maw={520}
        data={question.choices.map((choice) => ({
          value: choice.key,
          label: [
            isNamedBySample(question.about, choice.key)
              ? ''
              : (lookUp(t.importExport.answers, choice.key) ?? choice.key),
            choice.sample,
          ]
            .filter((part) => part !== '')
            .join(': '),
        }))}
        onChange={(key) => {
          answer(question.about, key);
        }}
      />
    );
  });
}

/** Maps the values found in an imported table to the choices of their fields or to ticket kinds, and shows how often each occurs. */
function ValueMappings({
  table,
  chosen,
  suggests,
  choose,
}: {
  table: ImportTable;
  chosen: Record<string, Record<string, string>>;
  /** Whether unknown values get their suggested choices. */
  suggests: boolean;
  choose: (field: string, word: string, key: string) => void;
}) {
  const t = useText();
  const kinds = useImportableKinds();
  const fields = useMeta()?.kinds.find((kind) => kind.name === table.kind)?.fields ?? [];
  const choicesOf = useChoices(table);
  const unmappedPlaceholder = (word: ImportTable['words'][number]) => {
    if (word.field === ticketKind) return kinds.find((kind) => kind.kind === table.kind)?.texts(t).singular;
    return word.kept === true ? t.importExport.newCategory : t.importExport.noCounterpart;
  };
  if (table.words.length === 0) return null;
  return (
    <div className={classes.layoutRows}>
      <Table
        variant="plain"
        caption={t.importExport.valueMapping}
        columns={[
          { label: t.importExport.sourceValue, rowHeader: true },
          { label: t.importExport.targetValue },
          { label: t.importExport.lines, className: 'num' },
        ]}
        rows={table.words.map((entry) => {
          const field = fields.find((known) => known.name === entry.field);
          const suggested = suggests ? (entry.suggested ?? null) : null;
          const detected = entry.known ? (entry.key ?? '') : suggested;
          return {
            key: `${entry.field}/${entry.word}`,
            cells: [
              <>
                <span className="muted">
                  {entry.field === ticketKind
                    ? t.importExport.extraFields.ticket_kind
                    : fieldLabel(t, field?.label ?? labelFromKey(t, entry.field))}
                </span>{' '}
                {entry.word}
              </>,
              <Select
                size="xs"
                aria-label={`${entry.word}: ${t.importExport.targetValue}`}
                placeholder={unmappedPlaceholder(entry)}
                data={[
                  ...(entry.field === ticketKind ? [] : [{ value: skipOption, label: t.importExport.doNotImport }]),
                  ...choicesOf(entry.field),
                ]}
                value={toOptionValue(chosen[entry.field]?.[entry.word] ?? detected)}
                onChange={(key) => {
                  choose(entry.field, entry.word, key === skipOption ? '' : key);
                }}
              />,
              entry.count,
            ],
          };
        })}
      />
    </div>
  );
}

/** Returns the dropdown value for a value mapping. The empty key, which means "do not import", becomes `skipOption`. */
const toOptionValue = (key: string | null) => (key === '' ? skipOption : key);
