import { Button, Group, Kbd, SegmentedControl, Select, TextInput } from '@mantine/core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { type KeyboardEvent, type SubmitEvent, useEffect, useRef, useState } from 'react';
import { api } from '@/bridge/api';
import type { FieldValue, FormField } from '@/bridge/api.gen';
import type { TicketKind } from '@/bridge/ticketKinds';
import type { Values } from '@/bridge/types';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { newId } from '@/lib/ids';
import { useDraft } from '@/state/drafts';
import { stashedTicketDrafts, stashTicketDraft, restoreTicketDraft } from '@/state/ticketDrafts';
import { useText } from '@/state/language';
import { type NewPerson, useAddPerson } from '@/state/newPerson';
import { useMeta } from '@/state/metadata';
import { useShortcuts } from '@/state/shortcuts';
import { toast, toastError } from '@/state/toasts';
import { useTypeAhead } from '@/state/typeAhead';
import { isAskedWith } from '@/records/fields/fieldConditions';
import { FieldInput } from '@/records/fields/FieldInput';
import { type FieldSpec, specOf } from '@/records/fields/spec';
import { pushIrreversible } from '@/state/undo';
import { attachFile } from '@/state/uploads';
import type { Incoming } from '@/records/attachments/useDroppedFiles';
import { WaitingFiles } from '@/records/attachments/PendingFiles';
import { fieldLeftOpen, useSubmission } from '@/records/fields/useSubmission';
import { KnownErrors } from '@/entities/problem/KnownErrors';
import { numberOf } from '@/records/links';
import { MarkdownEditor } from '@/records/fields/MarkdownEditor';
import { Page } from '@/ui/page';
import { Loaded } from '@/ui/states';
import { CallerField } from './RequesterField';
import classes from './newticket.module.css';
import { Similar } from './SimilarRecords';

interface Draft {
  /** the new ticket's id: made once, so that creating it again after an error makes no second one */
  id: string;
  values: Values;
  /** what chosen records are called */
  names: Record<string, string>;
  template: string;
  /** a caller who is added to People with the ticket */
  newcomer?: NewPerson | null;
  /** the id of the known error that is behind it */
  behind?: string;
}

function isDraft(value: unknown): value is Draft {
  return (
    typeof value === 'object' &&
    value !== null &&
    'id' in value &&
    'values' in value &&
    'names' in value &&
    'template' in value
  );
}

const empty: Draft = { id: '', values: {}, names: {}, template: '' };

interface NewTicketProps {
  kind: TicketKind;
  onKind: (kind: TicketKind) => void;
  /** what to begin with when there is no draft, such as what was typed in the palette */
  title: string;
  /** the id of the service that something is asked of; none: whatever people choose */
  service?: string;
  /** the id of who calls; none: whoever people choose */
  caller?: string;
}

/** Writes down a contact by keyboard alone. */
export function NewTicketScreen({ kind, onKind, title, service = '', caller = '' }: NewTicketProps) {
  const t = useText();
  const query = useQuery(queries.ticketForm(kind));
  const [round, setRound] = useState(0);
  return (
    <Page title={kind === 'request' ? t.newTicket.request : t.newTicket.incident} narrow>
      <Loaded query={query}>
        {(form) => (
          <TicketForm
            key={`${kind} ${String(round)}`}
            kind={kind}
            again={() => {
              setRound(round + 1);
            }}
            onKind={onKind}
            title={title}
            service={service}
            caller={caller}
            fields={form.fields ?? []}
            templates={form.templates ?? []}
          />
        )}
      </Loaded>
    </Page>
  );
}

interface FormProps extends NewTicketProps {
  fields: FormField[];
  templates: { key: string; label: string; fields: Values }[];
  /** draws the form anew, with the draft that is there by then */
  again: () => void;
}

function defaultsOf(fields: readonly FormField[]): Values {
  return Object.fromEntries(
    fields
      .filter((field) => field.default !== undefined && field.default !== null)
      .map((field) => [field.name, field.default ?? null]),
  );
}

function isMissing(value: FieldValue | undefined): boolean {
  return value === undefined || value === null || value === '' || (Array.isArray(value) && value.length === 0);
}

/** The way back to a ticket that somebody began before this one. */
function Aside({ kind, takeUp: take }: { kind: TicketKind; takeUp: (key: string) => void }) {
  const t = useText();
  const [kept] = stashedTicketDrafts(kind);
  if (kept === undefined) return null;
  const title = isDraft(kept.value) ? kept.value.values['title'] : '';
  return (
    <span className={classes.restored}>
      {t.newTicket.aside(typeof title === 'string' ? title : '')}{' '}
      <Button
        variant="subtle"
        size="compact-xs"
        onClick={() => {
          take(kept.key);
        }}
      >
        {t.newTicket.takeUp}
      </Button>
    </span>
  );
}

function TicketForm({ kind, onKind, title, service = '', caller = '', fields, templates, again }: FormProps) {
  const t = useText();
  const meta = useMeta();
  const client = useQueryClient();
  const navigate = useNavigate();
  const addPerson = useAddPerson();
  const first = useRef<HTMLInputElement>(null);
  const [draft, setDraft, dropDraft, restored] = useDraft<Draft>(`new-${kind}`, empty, isDraft);
  const [tried, setTried] = useState(false);
  const [busy, setBusy] = useState(false);
  const [files, setFiles] = useState<Incoming[]>([]);
  const of = useQuery({ ...queries.basicRecord(service), enabled: service !== '' }).data;
  const who = useQuery({ ...queries.basicRecord(caller), enabled: caller !== '' }).data;
  const values: Values = {
    ...defaultsOf(fields),
    ...(title === '' ? {} : { title }),
    ...(service === '' ? {} : { service }),
    ...(caller === '' ? {} : { caller }),
    ...draft.values,
  };
  const names: Record<string, string> = {
    ...(of === undefined ? {} : { service: of.title }),
    ...(who === undefined ? {} : { caller: who.title }),
    ...draft.names,
  };
  const specs = fields
    .filter((field) => isAskedWith(field.shownWhen, values))
    .map((field) => specOf(t, meta, kind, field));
  const missing = specs.filter(
    (spec) =>
      spec.required && isMissing(values[spec.name]) && (spec.name !== 'caller' || isMissing(values['caller_name'])),
  );
  const text = (name: string) => (typeof values[name] === 'string' ? values[name] : '');

  // A draft that has come back and that nobody has gone on with. Its title is marked: whoever types over it writes down another call.
  const untouched = useRef(restored);
  const marked = useRef(false);
  useEffect(() => {
    if (!restored || marked.current) return;
    marked.current = true;
    first.current?.select();
  }, [restored]);
  const begin = (words: string) => {
    untouched.current = false;
    stashTicketDraft(kind, draft.id);
    setDraft({ ...empty, id: newId(), values: { title: words } });
  };
  const setValue = (name: string, value: FieldValue, display?: string) => {
    untouched.current = false;
    setDraft({
      ...draft,
      id: draft.id || newId(),
      values: { ...draft.values, [name]: value },
      names: display === undefined ? draft.names : { ...draft.names, [name]: display },
    });
  };
  useTypeAhead('new-ticket', first, (typed) => {
    const words = typed.replaceAll('\n', ' ');
    if (untouched.current && draft.id !== '' && words !== '') begin(words);
    else setValue('title', `${text('title')}${words}`);
  });
  const applyTemplate = (key: string | null) => {
    const chosen = templates.find((one) => one.key === key);
    setDraft({
      ...draft,
      id: draft.id || newId(),
      template: key ?? '',
      values: { ...draft.values, ...(chosen?.fields ?? {}) },
    });
  };
  const back = () => {
    if (window.history.length > 1) window.history.back();
    else void navigate({ to: '/tickets' });
  };

  const submit = async (another: boolean) => {
    setTried(true);
    const blank = missing[0] ?? (text('title').trim() === '' ? specs.find((spec) => spec.name === 'title') : undefined);
    const unfinished =
      blank === undefined ? fieldLeftOpen() : document.querySelector<HTMLElement>(`[data-field="${blank.name}"]`);
    if (blank !== undefined || unfinished !== null) {
      unfinished?.focus();
      return;
    }
    if (busy) return;
    setBusy(true);
    try {
      if (draft.newcomer !== undefined && draft.newcomer !== null && draft.newcomer.id === values['caller'])
        await addPerson(draft.newcomer);
      const given = Object.fromEntries(Object.entries(values).filter(([, value]) => !isMissing(value)));
      const record = await api.create(kind, {
        id: draft.id || newId(),
        action: 'create',
        fields: { ...given, title: text('title').trim() },
      });
      pushIrreversible('create', record);
      if ((draft.behind ?? '') !== '')
        await api.link(record.id, { as: 'caused_by', to: draft.behind ?? '' }).catch(toastError);
      for (const { file, name } of files) void attachFile(client, record.id, file, name);
      setFiles([]);
      dropDraft();
      void client.invalidateQueries({ queryKey: keys.tickets });
      void client.invalidateQueries({ queryKey: keys.syncAll });
      const open = () => void navigate({ to: '/tickets/$id', params: { id: record.id } });
      toast({
        tone: 'good',
        sentence: t.newTicket.created(numberOf(record)),
        ticket: { id: record.id, say: t.newTicket.created },
        ...(another ? { action: { label: t.common.open, run: open } } : {}),
      });
      setTried(false);
      if (another) first.current?.focus();
      else open();
    } catch (error) {
      toastError(error);
    }
    setBusy(false);
  };
  const { send, onKey } = useSubmission(submit);
  const onKeyDown = (event: KeyboardEvent) => {
    if (onKey(event)) return;
    if (
      event.key === 'Escape' &&
      !event.defaultPrevented &&
      (event.target as HTMLElement).getAttribute('aria-expanded') !== 'true'
    ) {
      event.preventDefault();
      back();
    }
  };
  useShortcuts([{ keys: 'Escape', label: t.shortcuts.back, group: 'everywhere', run: back }]);
  const error = (spec: FieldSpec) => (tried && missing.includes(spec) ? t.newTicket.missing(spec.label) : undefined);
  const long = specs.find((spec) => spec.name === 'description');
  const rest = specs.filter((spec) => spec.name !== 'title' && spec.name !== 'description');

  return (
    // Ctrl Enter and Escape work from every input inside.
    // eslint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
    <form
      className={classes.form}
      noValidate
      onKeyDown={onKeyDown}
      onSubmit={(event: SubmitEvent<HTMLFormElement>) => {
        event.preventDefault();
        send();
      }}
    >
      <div className={classes.top}>
        <SegmentedControl
          size="xs"
          value={kind}
          onChange={(next) => {
            onKind(next === 'request' ? 'request' : 'incident');
          }}
          aria-label={t.newTicket.kind}
          data={[
            { value: 'incident', label: t.tickets.incident },
            { value: 'request', label: t.tickets.request },
          ]}
        />
        {templates.length > 0 && (
          <Select
            aria-label={t.newTicket.template}
            placeholder={t.newTicket.template}
            clearable
            value={draft.template === '' ? null : draft.template}
            onChange={applyTemplate}
            data={templates.map((one) => ({ value: one.key, label: t.common.word(one.label) }))}
            w={240}
          />
        )}
        {restored && draft.id !== '' && (
          <span className={classes.restored}>
            {t.newTicket.restored}{' '}
            <Button
              variant="subtle"
              size="compact-xs"
              onClick={() => {
                dropDraft();
                first.current?.focus();
              }}
            >
              {t.newTicket.startOver}
            </Button>
          </span>
        )}
        <Aside
          kind={kind}
          takeUp={(key) => {
            if (draft.id !== '') stashTicketDraft(kind, draft.id);
            restoreTicketDraft(kind, key);
            again();
          }}
        />
      </div>
      <TextInput
        ref={first}
        data-type-ahead="new-ticket"
        size="md"
        autoFocus
        label={kind === 'request' ? t.newTicket.titleRequest : t.newTicket.title}
        withAsterisk
        data-field="title"
        value={text('title')}
        onChange={(e) => {
          const words = e.currentTarget.value;
          if (untouched.current && draft.id !== '' && words.length === 1) begin(words);
          else setValue('title', words);
        }}
        error={tried && text('title').trim() === '' ? t.newTicket.titleMissing : undefined}
        autoComplete="off"
      />
      {long !== undefined && (
        <MarkdownEditor
          label={long.label}
          showLabel
          value={text('description')}
          onChange={(value) => {
            setValue('description', value);
          }}
          minRows={4}
        />
      )}
      <WaitingFiles files={files} onChange={setFiles} />
      <div className={classes.grid}>
        {rest.map((spec) =>
          spec.name === 'caller' ? (
            <CallerField
              key={spec.name}
              spec={spec}
              values={values}
              display={names[spec.name]}
              newcomer={draft.newcomer ?? null}
              error={error(spec)}
              onChange={({ caller, caller_name, display, newcomer }) => {
                setDraft({
                  ...draft,
                  id: draft.id || newId(),
                  values: { ...draft.values, caller, caller_name },
                  names: { ...draft.names, caller: display },
                  newcomer,
                });
              }}
            />
          ) : (
            <FieldInput
              key={spec.name}
              spec={spec}
              value={values[spec.name] ?? (spec.rule === 'set' ? [] : null)}
              display={names[spec.name]}
              error={error(spec)}
              onChange={(value, display) => {
                setValue(spec.name, value, display);
              }}
              onLeftOpen={(typed) => {
                setValue(spec.name, null, typed);
              }}
            />
          ),
        )}
      </div>
      <Group gap={8} className={classes.actions ?? ''}>
        <Button type="submit" size="sm" loading={busy}>
          {t.newTicket.create}
        </Button>
        <Kbd>{t.ticket.sendKey}</Kbd>
        <Button
          variant="default"
          size="sm"
          onClick={() => {
            send(true);
          }}
        >
          {t.newTicket.createAnother}
        </Button>
        <Button variant="subtle" color="gray" size="sm" onClick={back}>
          {t.common.back}
        </Button>
      </Group>
      <p className="faint">{t.newTicket.keys}</p>
      <div className={classes.suggestions}>
        {kind === 'incident' && (
          <KnownErrors
            text={text('title')}
            service={text('service')}
            chosen={draft.behind ?? ''}
            onChoose={({ problem }) => {
              setDraft({ ...draft, id: draft.id || newId(), behind: draft.behind === problem.id ? '' : problem.id });
            }}
          />
        )}
        <Similar title={text('title')} kind={kind} />
      </div>
    </form>
  );
}
