import { Button, Group, Kbd, TextInput } from '@mantine/core';
import { IconMail } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { api } from '@/bridge/api';
import type { FieldSuggestion, FieldValue, FormField } from '@/bridge/api.gen';
import type { TicketKind } from '@/bridge/ticketKinds';
import type { Values } from '@/bridge/types';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { idAfterInput, newId } from '@/lib/ids';
import { withAttachedPictures } from '@/lib/pictures';
import { useDraftWarning } from '@/state/drafts';
import {
  emptyTicketDraft,
  isTicketDraft,
  restoreTicketDraft,
  stashedTicketDrafts,
  stashTicketDraft,
  useTicketDraft,
} from '@/state/ticketDrafts';
import { useText } from '@/state/language';
import { chooseMailFiles } from '@/state/mailFiles';
import { useAddPerson } from '@/state/newPerson';
import { useMeta } from '@/state/metadata';
import { useShortcuts } from '@/state/shortcuts';
import { dismissMessages, toast, toastError } from '@/state/toasts';
import { useTypeAhead } from '@/state/typeAhead';
import { isFieldApplicable } from '@/state/fieldConditions';
import { FieldInput } from '@/records/fields/FieldInput';
import { type FieldSpec, resolveFieldSpec } from '@/records/fields/spec';
import { pushIrreversible } from '@/state/undo';
import { useDraftAttachments } from '@/records/attachments/useDraftAttachments';
import { PendingFiles } from '@/records/attachments/PendingFiles';
import { KnownErrors } from '@/entities/problem/KnownErrors';
import { FieldSuggestions } from '@/entities/ticket/FieldSuggestions';
import { numberOf } from '@/records/links';
import { MarkdownEditor } from '@/records/fields/MarkdownEditor';
import { NewRestriction, useOutsiderCheck, useOutsiderConfirmation } from '@/records/restriction/NewRestriction';
import { restrictionField } from '@/records/restriction/restriction';
import { Page } from '@/ui/page';
import { Loaded } from '@/ui/states';
import { TextButton } from '@/ui/buttons';
import { SegmentedControl } from '@/ui/SegmentedControl';
import { RequesterField } from '@/entities/ticket/RequesterField';
import { Form, SubmitButton, useForm } from '@/ui/Form';
import { Select } from '@/ui/inputs/Select';
import { useDefaultSite } from '@/state/siteFocus';
import classes from './newticket.module.css';
import { ServiceForms } from './ServiceForms';
import { SimilarRecords } from './SimilarRecords';

interface NewTicketProps {
  kind: TicketKind;
  onKind: (kind: TicketKind) => void;
  /** The initial title if the draft has none, such as the text typed in the command palette. */
  title: string;
  /** The id of the preselected service, if any. */
  service?: string;
  /** The id of the preselected requester, if any. */
  requester?: string;
}

/**
 * The form for logging a new ticket, fully usable by keyboard. `title` and the ids `service` and `requester` prefill
 * it. `onKind` is called when the user switches between incident and request.
 */
export function NewTicketScreen({ kind, onKind, title, service = '', requester = '' }: NewTicketProps) {
  const t = useText();
  const query = useQuery(queries.ticketForm(kind));
  const [formKey, setFormKey] = useState(0);
  return (
    <Page
      title={kind === 'request' ? t.newTicket.request : t.newTicket.incident}
      narrow
      actions={
        <Button
          variant="default"
          leftSection={<IconMail size={16} stroke={1.5} aria-hidden />}
          onClick={chooseMailFiles}
        >
          {t.mailFiles.choose}
        </Button>
      }
    >
      <Loaded query={query}>
        {(form) => (
          <TicketForm
            key={`${kind} ${String(formKey)}`}
            kind={kind}
            remount={() => {
              setFormKey(formKey + 1);
            }}
            onKind={onKind}
            title={title}
            service={service}
            requester={requester}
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
  /** Remounts the form so that it loads the current draft. */
  remount: () => void;
}

/** Returns the default values of the fields that have one, by field name. */
function defaultValues(fields: readonly FormField[]): Values {
  return Object.fromEntries(
    fields
      .filter((field) => field.default !== undefined && field.default !== null)
      .map((field) => [field.name, field.default ?? null]),
  );
}

/** Reports whether a value is unset, empty text or an empty list. Zero and false count as values. */
function isMissing(value: FieldValue | undefined): boolean {
  return value === undefined || value === null || value === '' || (Array.isArray(value) && value.length === 0);
}

/** Offers to resume a ticket draft that was set aside for the current one. */
function StashedDraftLink({ kind, onResume }: { kind: TicketKind; onResume: (key: string) => void }) {
  const t = useText();
  const [stashed] = stashedTicketDrafts(kind);
  const warning = useDraftWarning(stashed?.key ?? '');
  if (stashed === undefined) return null;
  const title = isTicketDraft(stashed.value) ? stashed.value.values['title'] : '';
  return (
    <span className={classes.restored}>
      {warning ??
        (typeof title === 'string' && title !== ''
          ? t.newTicket.draftSaved({ title })
          : t.newTicket.untitledDraftSaved)}{' '}
      <TextButton
        onClick={() => {
          onResume(stashed.key);
        }}
      >
        {t.newTicket.resumeDraft}
      </TextButton>
    </span>
  );
}

/**
 * Edits the draft of a new ticket. Submitting creates a new requester if needed, creates the ticket, links the chosen known error and
 * uploads the files, then opens the ticket or starts another.
 */
function TicketForm({ kind, onKind, title, service = '', requester = '', fields, templates, remount }: FormProps) {
  const defaultSite = useDefaultSite();
  const t = useText();
  const meta = useMeta();
  const client = useQueryClient();
  const navigate = useNavigate();
  const addPerson = useAddPerson();
  const titleInput = useRef<HTMLInputElement>(null);
  const draftWarning = useDraftWarning(`new-${kind}`);
  const [draft, setDraft, dropDraft, restored] = useTicketDraft(kind);
  const serviceRecord = useQuery({ ...queries.basicRecord(service), enabled: service !== '' }).data;
  const requesterRecord = useQuery({ ...queries.basicRecord(requester), enabled: requester !== '' }).data;
  const values: Values = {
    ...defaultValues(fields),
    ...(title === '' ? {} : { title }),
    ...(service === '' ? {} : { service }),
    ...(requester === '' ? {} : { caller: requester }),
    ...draft.values,
  };
  const names: Record<string, string> = {
    ...(serviceRecord === undefined ? {} : { service: serviceRecord.title }),
    ...(requesterRecord === undefined ? {} : { caller: requesterRecord.title }),
    ...draft.names,
  };
  const specs = fields
    .filter((field) => isFieldApplicable(field.shownWhen, values))
    .map((field) => resolveFieldSpec(t, meta, kind, field));
  const missing = specs.filter(
    (spec) =>
      spec.required && isMissing(values[spec.name]) && (spec.name !== 'caller' || isMissing(values['caller_name'])),
  );
  const text = (name: string) => (typeof values[name] === 'string' ? values[name] : '');
  const restriction = { facts: { kind, category: text('category') }, chosen: text(restrictionField) };
  const attachments = useDraftAttachments(text('description'), draft.files);
  const findOutsider = useOutsiderCheck(restriction);
  const outsiderConfirmation = useOutsiderConfirmation(restriction);

  // True for a restored draft that has not been edited. Its title is selected, and typing over it starts a new ticket.
  const untouched = useRef(restored);
  const [isReplaced, setReplaced] = useState(false);
  const titleSelected = useRef(false);
  useEffect(() => {
    if (!restored || titleSelected.current) return;
    titleSelected.current = true;
    titleInput.current?.select();
  }, [restored]);
  const startNewDraft = (newTitle: string) => {
    untouched.current = false;
    setReplaced(true);
    stashTicketDraft(kind, draft.id);
    setDraft({ ...emptyTicketDraft, id: newId(), values: { title: newTitle } });
  };
  const setValue = (name: string, value: FieldValue, display?: string, subcategory: string | null = null) => {
    untouched.current = false;
    setDraft({
      ...draft,
      id: idAfterInput(draft.id, draft.values[name], value),
      values: { ...draft.values, [name]: value, ...(name === 'category' && { subcategory }) },
      names: display === undefined ? draft.names : { ...draft.names, [name]: display },
    });
  };
  useTypeAhead('new-ticket', titleInput, (typed) => {
    const newTitle = typed.replaceAll('\n', ' ');
    if (untouched.current && draft.id !== '' && newTitle !== '') startNewDraft(newTitle);
    else setValue('title', `${text('title')}${newTitle}`);
  });
  const applyTemplate = (key: string | null) => {
    const chosen = templates.find((template) => template.key === key);
    setDraft({
      ...draft,
      id: newId(),
      template: key ?? '',
      values: {
        ...draft.values,
        ...(chosen?.fields['category'] !== undefined && { subcategory: null }),
        ...(chosen?.fields ?? {}),
      },
    });
  };
  const acceptSuggestions = (accepted: readonly FieldSuggestion[]) => {
    untouched.current = false;
    setDraft({
      ...draft,
      id: newId(),
      values: { ...draft.values, ...Object.fromEntries(accepted.map(({ field, value }) => [field, value])) },
      names: { ...draft.names, ...Object.fromEntries(accepted.map(({ field, display }) => [field, display])) },
    });
    titleInput.current?.focus({ preventScroll: true }); // The button disappears, and the form's shortcuts need the focus.
  };
  const back = () => {
    if (window.history.length > 1) window.history.back();
    else void navigate({ to: '/tickets' });
  };

  const firstMissing =
    missing[0] ?? (text('title').trim() === '' ? specs.find((spec) => spec.name === 'title') : undefined);
  const findMissing = () =>
    firstMissing === undefined ? null : document.querySelector<HTMLElement>(`[data-field="${firstMissing.name}"]`);
  const form = useForm(
    async (another, reset) => {
      if (firstMissing !== undefined || !attachments.checkComplete()) return;
      dismissMessages(t.restriction.removeFiles, t.restriction.removeKnownError, t.restriction.removeOnShared);
      // Files and the link are added once the ticket exists, which only the members of its team can do.
      const hasLaterEdits = !attachments.isEmpty || (draft.behind ?? '') !== '';
      const outsider = hasLaterEdits ? await findOutsider() : undefined;
      if (outsider !== undefined) {
        const membersOnly = attachments.isEmpty ? t.restriction.removeKnownError : t.restriction.removeFiles;
        toast({ tone: 'bad', message: outsider === 'colleague' ? t.restriction.removeOnShared : membersOnly });
        return;
      }
      if (draft.newcomer !== undefined && draft.newcomer !== null && draft.newcomer.id === values['caller'])
        await addPerson(draft.newcomer);
      const id = draft.id || newId();
      const description = withAttachedPictures(text('description'), id);
      const filledValues = Object.fromEntries(
        Object.entries({ ...values, description }).filter(([, value]) => !isMissing(value)),
      );
      const record = await api.create(kind, {
        ...defaultSite,
        id,
        action: 'create',
        fields: { ...filledValues, title: text('title').trim() },
        ...(text('assignee') === '' ? {} : { startWork: true }),
      });
      pushIrreversible('create', record);
      if ((draft.behind ?? '') !== '')
        await api.link(record.id, { as: 'caused_by', to: draft.behind ?? '' }).catch(toastError);
      await attachments.attachTo(record.id);
      dropDraft();
      void client.invalidateQueries({ queryKey: keys.tickets });
      void client.invalidateQueries({ queryKey: keys.syncAll });
      const open = () => void navigate({ to: '/tickets/$id', params: { id: record.id } });
      const confirmation = record.placeholder === true ? outsiderConfirmation : t.newTicket.created;
      toast({
        tone: 'good',
        message: confirmation({ number: numberOf(record) }),
        ticket: { id: record.id, format: (number) => confirmation({ number }) },
        ...(another && record.placeholder !== true ? { action: { label: t.common.open, run: open } } : {}),
      });
      reset();
      if (another) titleInput.current?.focus();
      else open();
    },
    { findMissing },
  );
  const onKeyDown = (event: KeyboardEvent) => {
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
  const error = (spec: FieldSpec) =>
    form.tried && missing.includes(spec) ? t.newTicket.missing({ label: spec.label }) : undefined;
  const descriptionSpec = specs.find((spec) => spec.name === 'description');
  const otherSpecs = specs.filter((spec) => spec.name !== 'title' && spec.name !== 'description');

  return (
    <Form form={form} className={classes.form} noValidate onKeyDown={onKeyDown}>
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
            onClear={() => {
              applyTemplate(null);
            }}
            value={draft.template === '' ? null : draft.template}
            onChange={applyTemplate}
            data={templates.map((template) => ({ value: template.key, label: t.term(template.label) }))}
            w={240}
          />
        )}
        <NewRestriction
          {...restriction}
          onChange={(team) => {
            setValue(restrictionField, team);
          }}
        />
        {restored && !isReplaced && draft.id !== '' && (
          <span className={classes.restored}>
            {t.newTicket.restored}{' '}
            <TextButton
              onClick={() => {
                dropDraft();
                titleInput.current?.focus();
              }}
            >
              {t.newTicket.startOver}
            </TextButton>
          </span>
        )}
        <StashedDraftLink
          kind={kind}
          onResume={(key) => {
            if (draft.id !== '') stashTicketDraft(kind, draft.id);
            restoreTicketDraft(kind, key);
            remount();
          }}
        />
      </div>
      <TextInput
        ref={titleInput}
        data-type-ahead="new-ticket"
        size="md"
        autoFocus
        label={kind === 'request' ? t.newTicket.titleRequest : t.newTicket.title}
        withAsterisk
        data-field="title"
        value={text('title')}
        onChange={(e) => {
          const newTitle = e.currentTarget.value;
          if (untouched.current && draft.id !== '' && newTitle.length === 1) startNewDraft(newTitle);
          else setValue('title', newTitle);
        }}
        error={form.tried && text('title').trim() === '' ? t.newTicket.titleMissing : undefined}
        autoComplete="off"
      />
      {descriptionSpec !== undefined && (
        <MarkdownEditor
          label={descriptionSpec.label}
          showLabel
          pictures
          value={text('description')}
          onChange={(value) => {
            setValue('description', value);
          }}
          minRows={4}
        />
      )}
      <PendingFiles
        items={draft.files ?? []}
        onChange={(files) => {
          untouched.current = false;
          setDraft({ ...draft, id: draft.id || newId(), files });
        }}
      />
      <div className={classes.grid}>
        {otherSpecs.map((spec) =>
          spec.name === 'caller' ? (
            <RequesterField
              key={spec.name}
              spec={spec}
              values={values}
              display={names[spec.name]}
              newcomer={draft.newcomer ?? null}
              error={error(spec)}
              onChange={({ caller, caller_name, display, newcomer }) => {
                setDraft({
                  ...draft,
                  id: newId(),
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
              subcategory={values['subcategory'] ?? null}
              onChange={(value, display, subcategory) => {
                setValue(spec.name, value, display, subcategory);
              }}
              onLeftOpen={(typed) => {
                setValue(spec.name, null, typed);
              }}
            />
          ),
        )}
      </div>
      {kind === 'request' && (
        <ServiceForms
          service={text('service')}
          onOpen={() => {
            // The form reads the draft, which lacks the defaults and the values that came with the address.
            setDraft({ ...draft, id: draft.id || newId(), values, names });
          }}
        />
      )}
      <Group gap={8} className={classes.actions ?? ''}>
        <SubmitButton size="sm">{t.newTicket.create}</SubmitButton>
        <Kbd>{t.ticket.sendKey}</Kbd>
        <SubmitButton another size="sm">
          {t.newTicket.createAnother}
        </SubmitButton>
        <Button variant="subtle" color="gray" size="sm" onClick={back}>
          {t.common.back}
        </Button>
      </Group>
      <p className="faint">{draftWarning ?? t.newTicket.keys}</p>
      <div className={classes.suggestions}>
        <FieldSuggestions
          title={text('title')}
          description={text('description')}
          emptyFields={specs.filter((spec) => isMissing(values[spec.name]))}
          onAccept={acceptSuggestions}
        />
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
        <SimilarRecords title={text('title')} kind={kind} />
      </div>
    </Form>
  );
}
