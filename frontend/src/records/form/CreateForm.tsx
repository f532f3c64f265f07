import { Button, Group, Kbd } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { FieldValue, RecordView } from '@/bridge/api.gen';
import type { Kind, Values } from '@/bridge/types';
import { keys } from '@/bridge/keys';
import { idAfterInput, newId } from '@/lib/ids';
import { withAttachedPictures } from '@/lib/pictures';
import { hasKeys } from '@/lib/hasKeys';
import { dropUnusedDraftFiles } from '@/state/draftFiles';
import { useDraft } from '@/state/drafts';
import { useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { rawText } from '@/state/mutations';
import { useShortcuts } from '@/state/shortcuts';
import { toast } from '@/state/toasts';
import { pushIrreversible } from '@/state/undo';
import { TextButton } from '@/ui/buttons';
import { Form, SubmitButton, useForm } from '@/ui/Form';
import { Select } from '@/ui/inputs/Select';
import classes from './CreateForm.module.css';
import { useDraftAttachments } from '../attachments/useDraftAttachments';
import { MoreFieldsButton } from '../fields/MoreFieldsButton';
import { fieldHelp } from '../fields/fieldHelp';
import { isFieldApplicable } from '@/state/fieldConditions';
import { useDefaultSite } from '@/state/siteFocus';
import { FieldInput } from '../fields/FieldInput';
import { type FieldSpec, resolveFieldSpec } from '../fields/spec';
import { useKind } from '../kinds';
import { CertificateEditor, certificateField } from '../fields/CertificateEditor';
import { MarkdownEditor } from '../fields/MarkdownEditor';
import { numberOf } from '../links';
import { NewRestriction, useOutsiderCheck, useOutsiderConfirmation } from '../restriction/NewRestriction';
import { restrictionField } from '../restriction/restriction';

interface Draft {
  id: string;
  values: Values;
  names: Record<string, string>;
  /** the key of the template that prefilled the form */
  template?: string;
}

/** Reports whether a stored value has the shape of an unsubmitted form for a new record. */
function isDraft(value: unknown): value is Draft {
  return hasKeys(value, 'id', 'values', 'names');
}

const empty: Draft = { id: '', values: {}, names: {} };

interface CreateFormProps {
  kind: Kind;
  /** the fields to show, in order */
  fields: readonly string[];
  /** optional fields that appear when the form is expanded */
  more?: readonly string[];
  required: readonly string[];
  /** the error for an empty required field; the default names the field */
  missing?: string;
  submitLabel: string;
  hint?: string;
  /** the initial field values */
  initial?: Values;
  /** the titles of the records that the initial values refer to */
  names?: Readonly<Record<string, string>>;
  /** derives suggested values from other fields; values that the user entered are not overwritten */
  proposed?: (values: Values) => Values;
  /** fields that share a row with the next field, such as a number and its unit */
  paired?: readonly string[];
  /** shows the text and its preview side by side */
  wideText?: boolean;
  /** the draft's storage key, for kinds with more than one form */
  draftKey?: string;
  onCreated: (record: RecordView) => void;
  onBack: () => void;
}

const isBlank = (value: FieldValue | undefined): boolean =>
  value === undefined || value === null || value === '' || (Array.isArray(value) && value.length === 0);

/**
 * The form that creates a record of any kind and calls `onCreated`. It offers templates, keeps the `more` fields
 * behind a button and shows the error `missing` on empty required fields. The draft survives navigation, and a retry
 * creates no duplicate. `names` holds the titles of the records that `initial` refers to, `proposed` derives suggested
 * values from the others, and `paired` fields share a row with the next field.
 */
export function CreateForm({
  kind,
  fields,
  more = [],
  required,
  missing,
  submitLabel,
  hint,
  initial,
  names = {},
  proposed,
  paired = [],
  wideText = false,
  draftKey = `new-${kind}`,
  onCreated,
  onBack,
}: CreateFormProps) {
  const t = useText();
  const meta = useMeta();
  const defaultSite = useDefaultSite();
  const client = useQueryClient();
  const [draft, setDraft, dropDraft, restored] = useDraft<Draft>(draftKey, empty, isDraft);
  const drop = () => {
    dropDraft();
    dropUnusedDraftFiles();
  };
  const [expanded, setExpanded] = useState(false);
  useShortcuts([{ keys: 'Escape', label: t.shortcuts.back, group: 'everywhere', run: onBack }]);
  const defined = meta?.kinds.find((definition) => definition.name === kind)?.fields ?? [];
  const shown = [...fields, ...more.filter((name) => expanded || !isBlank(draft.values[name]))];
  const specs = shown.flatMap((name) => {
    const field = defined.find((definition) => definition.name === name);
    return field === undefined || !isFieldApplicable(field.shownWhen, { ...initial, ...draft.values })
      ? []
      : [resolveFieldSpec(t, meta, kind, { ...field, required: required.includes(name) })];
  });
  const templates = useKind(kind).detail?.templates ?? [];
  const tasks = templates.find((option) => option.key === draft.template)?.tasks ?? [];
  const applyTemplate = (key: string | null) => {
    const chosen = templates.find((option) => option.key === key);
    setDraft({
      ...draft,
      id: newId(),
      values: { ...draft.values, ...chosen?.fields },
      template: key ?? '',
    });
  };
  /** Returns the suggested values to apply to other fields after one field has changed. */
  const dependentValues = (changed: string, values: Values): Values => {
    const before = proposed?.(draft.values) ?? {};
    const moved = Object.entries(proposed?.(values) ?? {}).filter(([name, value]) => value !== before[name]);
    return Object.fromEntries(
      moved.filter(([name]) => name !== changed && (isBlank(values[name]) || values[name] === before[name])),
    );
  };
  const set = (spec: FieldSpec, value: FieldValue, display?: string) => {
    const values = { ...draft.values, [spec.name]: value };
    setDraft({
      ...draft,
      id: idAfterInput(draft.id, draft.values[spec.name], value),
      values: { ...values, ...dependentValues(spec.name, values) },
      names: display === undefined ? draft.names : { ...draft.names, [spec.name]: display },
    });
  };
  const restriction = {
    facts: { kind, category: rawText(draft.values['category']) },
    chosen: rawText({ ...initial, ...draft.values }[restrictionField]),
  };
  const outsiderConfirmation = useOutsiderConfirmation(restriction);
  const findOutsider = useOutsiderCheck(restriction);
  const attachments = useDraftAttachments(Object.values(draft.values).map(rawText).join('\n'));
  const form = useForm(async (_another, reset) => {
    // An untouched required switch counts as false.
    const off = specs.filter((spec) => spec.required && spec.type === 'flag').map(({ name }) => [name, false] as const);
    const values: Values = { ...Object.fromEntries(off), ...initial, ...draft.values };
    if (specs.some((spec) => spec.required && isBlank(values[spec.name]))) return;
    if (!attachments.checkComplete()) return;
    // Pictures are attached once the record exists, which only the members of its team can do.
    if (!attachments.isEmpty && (await findOutsider()) !== undefined) {
      toast({ tone: 'bad', message: t.draftFiles.membersOnly });
      return;
    }
    const id = draft.id || newId();
    const filledValues = Object.fromEntries(
      Object.entries(values)
        .filter(([, value]) => !isBlank(value))
        .map(([name, value]) => [name, typeof value === 'string' ? withAttachedPictures(value, id) : value]),
    );
    const template = (draft.template ?? '') === '' ? {} : { template: draft.template ?? '' };
    const record = await api.create(kind, {
      ...defaultSite,
      id,
      action: 'create',
      fields: filledValues,
      ...template,
    });
    pushIrreversible('create', record);
    await attachments.attachTo(record.id);
    drop();
    reset();
    void client.invalidateQueries({ queryKey: keys.listOf(kind) });
    toast({
      tone: 'good',
      message:
        record.placeholder === true
          ? outsiderConfirmation({ number: numberOf(record) || record.title })
          : t.newTicket.created({ number: record.title }),
    });
    onCreated(record);
  });
  return (
    <Form form={form} className={classes.form} noValidate>
      {restored && draft.id !== '' && (
        <div className={classes.restored}>
          {t.newTicket.restored} <TextButton onClick={drop}>{t.newTicket.startOver}</TextButton>
        </div>
      )}
      {templates.length > 0 && (
        <Select
          className={classes.wide ?? ''}
          aria-label={t.newTicket.template}
          placeholder={t.newTicket.template}
          onClear={() => {
            applyTemplate(null);
          }}
          value={draft.template === '' ? null : (draft.template ?? null)}
          onChange={applyTemplate}
          data={templates.map((option) => ({ value: option.key, label: t.term(option.label) }))}
          w={240}
        />
      )}
      {tasks.length > 0 && (
        <p className={`muted ${classes.wide ?? ''}`}>{t.tasks.included({ tasks: tasks.join('; ') })}</p>
      )}
      {specs.map((spec, i) => {
        const value = { ...initial, ...draft.values }[spec.name] ?? (spec.rule === 'set' ? [] : null);
        if (spec.type === 'markdown') {
          const Editor = spec.name === certificateField ? CertificateEditor : MarkdownEditor;
          return (
            <div key={spec.name} className={classes.wide}>
              <Editor
                label={spec.label}
                showLabel
                pictures={defined.some(({ name }) => name === 'attachments')}
                minRows={wideText ? 16 : 5}
                value={typeof value === 'string' ? value : ''}
                onChange={(text) => {
                  set(spec, text);
                }}
              />
            </div>
          );
        }
        return (
          <div
            key={spec.name}
            className={spec.name === 'title' ? classes.wide : paired.includes(spec.name) ? classes.paired : undefined}
          >
            <FieldInput
              spec={spec}
              value={value}
              display={draft.names[spec.name] ?? (draft.values[spec.name] === undefined ? names[spec.name] : undefined)}
              description={fieldHelp(t, kind, spec.name)}
              autoFocus={i === 0}
              onChange={(next, display) => {
                set(spec, next, display);
              }}
              onLeftOpen={(typed) => {
                set(spec, null, typed);
              }}
              error={
                form.tried && spec.required && isBlank(value)
                  ? (missing ?? t.newTicket.missing({ label: spec.label }))
                  : undefined
              }
            />
          </div>
        );
      })}
      {more.length > 0 && (
        <div className={classes.wide}>
          <MoreFieldsButton expanded={expanded} onChange={setExpanded} />
        </div>
      )}
      <NewRestriction
        className={classes.wide}
        {...restriction}
        onChange={(team) => {
          setDraft({ ...draft, id: newId(), values: { ...draft.values, [restrictionField]: team } });
        }}
      />
      <Group gap={8} className={classes.wide ?? ''}>
        <SubmitButton size="sm">{submitLabel}</SubmitButton>
        <Kbd>{t.ticket.sendKey}</Kbd>
        <Button variant="subtle" color="gray" size="sm" onClick={onBack}>
          {t.common.back}
        </Button>
        {hint !== undefined && <span className="faint">{hint}</span>}
      </Group>
    </Form>
  );
}
