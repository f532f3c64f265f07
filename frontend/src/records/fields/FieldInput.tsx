import { Switch, TagsInput, TextInput } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import type { FieldValue } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { reportQueries } from '@/bridge/reports';
import { parseEmails } from '@/lib/email';
import { isMinutesField } from '@/lib/minutes';
import { rateField } from '@/lib/numbers';
import { limitFields, meterFields, plainReading } from '@/lib/readings';
import { asList } from '@/state/mutations';
import { useLanguage, useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { CurrencyInput } from './CurrencyInput';
import { categoryOption, searchCategories } from './categoryOptions';
import { DateTimeInput } from './DateTimeInput';
import { groupingField } from './encodedText';
import { EmailInput } from '@/ui/inputs/EmailInput';
import { MultiPicker, type MultiPickerProps } from '@/ui/inputs/MultiPicker';
import { AmountInput, MinutesInput, RateInput, WholeNumberInput } from '@/ui/inputs/NumberInputs';
import { type FallbackAction, Picker, pickerSearchText } from '@/ui/inputs/Picker';
import { filterOptions, withSelectedOptions } from '@/ui/inputs/pickerOptions';
import { ReadingInput } from '@/ui/inputs/ReadingInput';
import { CertificateEditor, certificateField } from './CertificateEditor';
import { MarkdownEditor } from './MarkdownEditor';
import { RefInput, RefsInput } from './RefInput';
import { auditableKinds, sampleSourceOptions, sampleSourcesField } from './sampleSources';
import type { FieldSpec } from './spec';
import { CreatableRefInput } from './CreatableRefInput';

interface FieldInputProps {
  spec: FieldSpec;
  value: FieldValue;
  /** `subcategory` is undefined unless the input offers subcategories */
  onChange: (value: FieldValue, display?: string, subcategory?: string | null) => void;
  /** the ticket's subcategory, or null for none. If it is given, the input for a ticket's category offers subcategories too. */
  subcategory?: FieldValue | undefined;
  /** the referenced record's title, or the unmatched text if there is no value */
  display?: string | undefined;
  /** called when the user leaves typed text without choosing an option */
  onLeftOpen?: ((typed: string) => void) | undefined;
  /** an extra action for the typed text, such as creating a record */
  fallbackAction?: FallbackAction | undefined;
  hideLabel?: boolean;
  autoFocus?: boolean;
  error?: string | undefined;
  description?: ReactNode;
  minRows?: number;
}

/** The fields that hold an email address, or a list of them, in every kind that has them. */
const emailFields = ['email', 'other_emails', 'former_emails', 'mail_aliases', 'machine_senders'];

/** The sets whose members may contain spaces, such as "DSS 02" or "team=Service desk". */
const phraseFields = ['serves', 'figure_where'];

const text = (value: FieldValue): string => (typeof value === 'string' ? value : '');
const number = (value: FieldValue): number | null => (typeof value === 'number' ? value : null);

/** Renders the labelled input that matches a field's type and merge rule. */
export function FieldInput(given: FieldInputProps) {
  const t = useText();
  const hints: Record<string, string> = {
    [sampleSourcesField]: t.governance.sampleSourcesHint,
    sample_seed: t.governance.sampleSeedHint,
  };
  const props = { ...given, description: given.description ?? hints[given.spec.name] };
  const { spec, value, onChange } = props;
  if (spec.rule === 'set') return <SetInput {...props} />;
  if (spec.name === rateField) return <ExchangeRateInput {...props} />;
  if (meterFields.includes(spec.name))
    return <ReadingInput {...labelProps(props)} isMeter value={number(value)} onChange={onChange} />;
  if (limitFields.includes(spec.name))
    return (
      <ReadingInput
        {...labelProps(props)}
        value={text(value) === '' ? null : Number(text(value).replace(',', '.'))}
        onChange={(limit) => onChange(limit === null ? null : plainReading(limit))}
      />
    );
  if (spec.name === 'currency' || spec.name === 'base_currency')
    return (
      <CurrencyInput
        {...labelProps(props)}
        defaultsToBase={!spec.required && props.hideLabel !== true}
        value={text(value)}
        onChange={onChange}
      />
    );
  if (spec.name === groupingField) return <GroupingInput {...props} />;
  if (spec.type === 'text' && emailFields.includes(spec.name))
    return (
      <EmailInput {...labelProps(props)} multiple={spec.name !== 'email'} value={text(value)} onChange={onChange} />
    );
  switch (spec.type) {
    case 'choice':
      return spec.subcategories === undefined || props.subcategory === undefined ? (
        <ChoiceInput {...props} />
      ) : (
        <CategoryInput {...props} />
      );
    case 'ref': {
      const field = {
        ...pickerProps(props),
        value: text(value) === '' ? null : text(value),
        display: props.display ?? '',
        open: props.autoFocus ?? false,
      };
      return spec.target === 'supplier' || spec.target === 'plan_role' ? (
        <CreatableRefInput {...field} target={spec.target} />
      ) : (
        <RefInput {...field} target={spec.target} agentsOnly={spec.agentsOnly} />
      );
    }
    case 'markdown': {
      const Editor = spec.name === certificateField ? CertificateEditor : MarkdownEditor;
      return (
        <Editor
          label={spec.label}
          showLabel={props.hideLabel !== true}
          field={spec.name}
          required={spec.required}
          description={props.description}
          error={props.error}
          autoFocus={props.autoFocus ?? false}
          value={text(value)}
          onChange={onChange}
          minRows={props.minRows ?? 4}
        />
      );
    }
    case 'integer':
      return isMinutesField(spec) ? (
        <MinutesInput {...labelProps(props)} value={number(value)} onChange={onChange} />
      ) : (
        <WholeNumberInput {...labelProps(props)} value={number(value)} onChange={onChange} />
      );
    case 'money':
      return <AmountInput {...labelProps(props)} value={number(value)} onChange={onChange} />;
    case 'instant':
      return (
        <DateTimeInput
          label={spec.label}
          day={labelProps(props)}
          dateOnly={spec.day ?? false}
          value={value}
          onChange={onChange}
        />
      );
    case 'flag':
      return (
        <Switch
          {...(props.hideLabel === true ? { 'aria-label': spec.label } : { label: spec.label })}
          checked={value === true}
          onChange={(e) => {
            onChange(e.currentTarget.checked);
          }}
          autoFocus={props.autoFocus ?? false}
        />
      );
    default:
      return (
        <TextInput
          {...labelProps(props)}
          value={text(value)}
          onChange={(e) => {
            onChange(e.currentTarget.value);
          }}
          autoComplete="off"
        />
      );
  }
}

/** Returns the label, error and accessibility props that the plain inputs share. */
function labelProps({ spec, hideLabel = false, autoFocus = false, error, description }: FieldInputProps) {
  return {
    ...(hideLabel ? { 'aria-label': spec.label } : { label: spec.label, withAsterisk: spec.required }),
    ...(error === undefined ? {} : { error }),
    ...(description === undefined ? {} : { description }),
    autoFocus,
    'aria-required': spec.required,
    'data-field': spec.name,
  };
}

/** A searchable picker for one of a field's choices, which can be cleared unless the field is required. */
function ChoiceInput(props: FieldInputProps) {
  const t = useText();
  const [typed, setTyped] = useState<string | null>(null);
  const value = text(props.value) === '' ? null : text(props.value);
  const options = props.spec.choices.map(({ key, label }) => ({ value: key, label }));
  const display = options.find((choice) => choice.value === value)?.label ?? value ?? props.display ?? '';
  return (
    <Picker
      {...pickerProps(props)}
      value={value}
      display={display}
      placeholder={t.common.choose}
      clearable={!props.spec.required}
      open={props.autoFocus ?? false}
      typed={typed}
      onTyped={setTyped}
      options={filterOptions(options, pickerSearchText(value, display, typed))}
    />
  );
}

/** A picker for a ticket's category and subcategory together. Choosing a category alone clears the subcategory. */
function CategoryInput(props: FieldInputProps) {
  const t = useText();
  const [typed, setTyped] = useState<string | null>(null);
  const { spec, subcategory = null } = props;
  const category = text(props.value);
  const current = category === '' ? undefined : categoryOption(t, spec, category, text(subcategory) || null);
  const value = current?.value ?? null;
  const display = current?.label ?? props.display ?? '';
  const search = pickerSearchText(value, display, typed);
  const options = searchCategories(t, spec, search).flatMap((option) =>
    search === '' && option.category === current?.category && option.value !== value ? [option, current] : option,
  );
  return (
    <Picker
      {...pickerProps(props)}
      value={value}
      display={display}
      placeholder={t.common.choose}
      clearable={!spec.required}
      open={props.autoFocus ?? false}
      typed={typed}
      onTyped={setTyped}
      options={options}
      onChange={(next) => {
        const chosen = options.find((option) => option.value === next);
        if (chosen === undefined) props.onChange(null, '', null);
        else props.onChange(chosen.category, categoryOption(t, spec, chosen.category, null).label, chosen.subcategory);
      }}
    />
  );
}

/** A picker for a report's grouping, which is stored as a key: a time step, or a field by which a metric can be grouped. */
function GroupingInput(props: FieldInputProps) {
  const t = useText();
  const metrics = useQuery(reportQueries.all(useLanguage())).data?.figures ?? [];
  const labels = new Map<string, string>([
    ...Object.entries(t.reports.steps),
    ...metrics.flatMap(({ fields }) => fields.map(({ key, label }) => [key, label] as const)),
  ]);
  const choices = [...labels].map(([key, label]) => ({ key, label }));
  return <ChoiceInput {...props} spec={{ ...props.spec, choices }} />;
}

/** Returns the props that the single-value pickers share. */
function pickerProps({
  spec,
  hideLabel = false,
  error,
  description,
  onChange,
  onLeftOpen,
  fallbackAction,
}: FieldInputProps) {
  return {
    label: spec.label,
    hideLabel,
    required: spec.required,
    error,
    description,
    onChange,
    onLeftOpen,
    fallbackAction,
    name: spec.name,
  };
}

/** The input for a set: a picker of records or of choices, or else free-text tags. */
function SetInput(props: FieldInputProps) {
  const { spec, value, onChange, hideLabel = false, error, description, autoFocus = false } = props;
  const field = {
    label: spec.label,
    hideLabel,
    required: spec.required,
    error,
    description,
    name: spec.name,
    value: asList(value),
    onChange,
    autoFocus,
    closesOnPick: hideLabel, // an inline editor has its Save and Cancel buttons directly below
  };
  if (spec.type === 'ref') return <RefsInput {...field} target={spec.target} />;
  if (spec.name === sampleSourcesField) return <SampleSourcesInput {...field} />;
  if (spec.choices.length > 0) return <ChoicesInput {...field} choices={spec.choices} />;
  const isAddresses = emailFields.includes(spec.name);
  const separators = isAddresses ? [',', ';', ' '] : [',', ' '];
  return (
    <TagsInput
      {...labelProps(props)}
      value={asList(value)}
      onChange={(tags) => {
        // Text that arrives without key presses, as by dictation, has not been split yet.
        onChange(
          isAddresses ? [...new Set(tags.flatMap((tag) => parseEmails(tag)).map(({ address }) => address))] : tags,
        );
      }}
      splitChars={phraseFields.includes(spec.name) ? [','] : separators}
      acceptValueOnBlur
    />
  );
}

/** A picker of record types that also accepts a typed record type with filters. */
function SampleSourcesInput(field: MultiPickerProps) {
  const t = useText();
  const meta = useMeta();
  const [typed, setTyped] = useState('');
  const kinds = auditableKinds(useQuery(queries.kinds()).data ?? []);
  const options = sampleSourceOptions(t, meta, kinds, field.value, typed);
  return <MultiPicker {...field} typed={typed} onTyped={setTyped} options={options} />;
}

/** A searchable picker for several of a field's choices. */
export function ChoicesInput({ choices, ...field }: MultiPickerProps & { choices: FieldSpec['choices'] }) {
  const [typed, setTyped] = useState('');
  const options = choices.map((choice) => ({ value: choice.key, label: choice.label }));
  return (
    <MultiPicker
      {...field}
      typed={typed}
      onTyped={setTyped}
      options={withSelectedOptions(
        filterOptions(options, typed),
        options.filter((choice) => field.value.includes(choice.value)),
      )}
    />
  );
}

function ExchangeRateInput(props: FieldInputProps) {
  const t = useText();
  const currency = useMeta()?.currency;
  // A rate that is edited in place may be in an earlier base currency.
  const hint = currency === undefined || props.hideLabel === true ? undefined : t.common.rateHint({ currency });
  const labels = labelProps({ ...props, description: props.description ?? hint });
  return <RateInput {...labels} value={text(props.value) || null} onChange={props.onChange} />;
}
