import { Button, Checkbox, Group, Select, Textarea } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { type SubmitEvent, useState } from 'react';
import { api } from '@/bridge/api';
import type { PartView, TicketView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { trackBulkEdit } from '@/state/bulk';
import { useDraft } from '@/state/drafts';
import { useText } from '@/state/language';
import { choicesOf, useMay, useMeta } from '@/state/metadata';
import { useShortcuts } from '@/state/shortcuts';
import { toastError } from '@/state/toasts';
import { Dialog } from '@/ui/Dialog';
import { numberOf, RecordLink } from '@/records/links';
import { StatusMark } from '@/ui/badges';
import { Section } from '@/ui/page';
import { toastDone, useUndo } from '@/records/useUndo';
import { isElsewhere } from './redirect';
import classes from './ticket.module.css';

const isOpen = ({ statusPhase }: PartView): boolean => statusPhase === 'open' || statusPhase === 'paused';

/** The tickets that are part of one, and the way to answer or resolve all that are open in one step. */
export function Parts({ ticket }: { ticket: TicketView }) {
  const t = useText();
  const [asked, setAsked] = useState(false);
  const may = useMay('ticket.edit') && !isElsewhere(ticket) && !ticket.archived;
  const parts = useQuery(queries.childTickets(ticket.id)).data?.parts ?? [];
  const open = parts.filter(isOpen);
  const offered = may && open.length > 0;
  const ask = () => {
    setAsked(true);
  };
  const close = () => {
    setAsked(false);
  };
  useShortcuts(offered ? [{ keys: '', label: t.parts.answer, group: 'ticket', run: ask }] : []);
  if (parts.length === 0) return null;
  return (
    <Section
      title={t.parts.title}
      hint={t.parts.progress(open.length, parts.length)}
      action={
        offered && (
          <Button size="compact-sm" variant="default" onClick={ask}>
            {t.parts.answer}…
          </Button>
        )
      }
    >
      <ul className={classes.parts} aria-label={t.parts.title}>
        {[...open, ...parts.filter((part) => !isOpen(part))].map((part) => (
          <li key={part.id}>
            <RecordLink record={part} className={classes.partTitle ?? ''}>
              <span className="num muted">{numberOf(part)}</span> {part.title}
            </RecordLink>
            <StatusMark
              status={part.status ?? ''}
              label={part.statusLabel ?? part.status ?? ''}
              phase={part.statusPhase ?? ''}
            />
            <span className="muted">{part.caller}</span>
            <span className="muted">{part.place}</span>
          </li>
        ))}
      </ul>
      <Dialog opened={asked} onClose={close} title={t.parts.answerTitle(open.length)}>
        <AnswerForm ticket={ticket} close={close} />
      </Dialog>
    </Section>
  );
}

interface Draft {
  text: string;
  resolve: string;
  itself: boolean;
}

function isDraft(value: unknown): value is Draft {
  return typeof value === 'object' && value !== null && 'text' in value && 'resolve' in value && 'itself' in value;
}

const nothing: Draft = { text: '', resolve: '', itself: false };
const typingMs = 300;

function AnswerForm({ ticket, close }: { ticket: TicketView; close: () => void }) {
  const t = useText();
  const client = useQueryClient();
  const undo = useUndo();
  const codes = choicesOf(useMeta(), ticket.kind, 'resolution_code');
  const [draft, setDraft, dropDraft] = useDraft<Draft>(`${ticket.id}/parts`, nothing, isDraft);
  const [busy, setBusy] = useState(false);
  const [settled] = useDebouncedValue(draft, typingMs);
  const plan = useQuery({
    queryKey: ['parts', ticket.id, settled],
    queryFn: () => api.replyToChildTickets(ticket.id, { ...settled, dry: true }),
    enabled: settled.text.trim() !== '',
    gcTime: 0,
  });
  const send = async (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    if (busy || draft.text.trim() === '') return;
    setBusy(true);
    try {
      const { changed } = await trackBulkEdit(client, 'reply', api.replyToChildTickets(ticket.id, draft));
      dropDraft();
      close();
      toastDone(t, t.parts.done(changed), undo);
    } catch (error) {
      toastError(error);
    }
    setBusy(false);
  };
  return (
    <form onSubmit={(event) => void send(event)} style={{ display: 'grid', gap: 12 }}>
      <Textarea
        label={t.parts.text}
        value={draft.text}
        autosize
        minRows={4}
        maxRows={12}
        data-autofocus
        onChange={(event) => {
          setDraft({ ...draft, text: event.currentTarget.value });
        }}
      />
      <Checkbox
        label={t.parts.resolve}
        checked={draft.resolve !== ''}
        disabled={codes.length === 0}
        onChange={(event) => {
          setDraft({ ...draft, resolve: event.currentTarget.checked ? (codes[0]?.key ?? '') : '' });
        }}
      />
      {draft.resolve !== '' && (
        <Select
          label={t.fields.resolution_code}
          data={codes.map((one) => ({ value: one.key, label: t.common.word(one.label) }))}
          value={draft.resolve}
          allowDeselect={false}
          onChange={(resolve) => {
            if (resolve !== null) setDraft({ ...draft, resolve });
          }}
        />
      )}
      <Checkbox
        label={t.parts.itself}
        checked={draft.itself}
        onChange={(event) => {
          setDraft({ ...draft, itself: event.currentTarget.checked });
        }}
      />
      {plan.data !== undefined && draft.text.trim() !== '' && (
        <div role="status">
          {plan.data.changed > 0 && <div>{t.parts.fits(plan.data.changed, settled.resolve !== '')}</div>}
          {plan.data.reasons.map((reason) => (
            <div key={reason.sentence} className="muted">
              {t.parts.refused(reason.count)}: {t.errors.said(reason.code, reason.sentence)}
            </div>
          ))}
        </div>
      )}
      <Group gap={8}>
        <Button type="submit" loading={busy} disabled={draft.text.trim() === '' || plan.data?.changed === 0}>
          {t.parts.send}
        </Button>
        <Button variant="default" onClick={close}>
          {t.common.cancel}
        </Button>
      </Group>
    </form>
  );
}
