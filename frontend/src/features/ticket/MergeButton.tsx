import { Alert, Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { IconArrowMerge } from '@tabler/icons-react';
import { useQueryClient } from '@tanstack/react-query';
import type { TicketView } from '@/bridge/api.gen';
import { bulkEdit, toastRefusals } from '@/state/bulk';
import { useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { useShortcuts } from '@/state/shortcuts';
import { toast } from '@/state/toasts';
import { useAction } from '@/state/useAction';
import { Dialog } from '@/ui/Dialog';
import { composerDrafts } from '@/records/conversation/composerDraft';
import { numberOf, RecordLink } from '@/records/links';
import { StatusBadge } from '@/ui/badges';
import { MergeForm } from '@/records/page/MergeForm';
import { Action } from '@/ui/MoreActions';
import { isWorkedOnElsewhere } from './redirect';
import classes from './ticket.module.css';

/**
 * A button that opens the dialog for merging the ticket into another. It is hidden if the user may not edit tickets, or
 * if the ticket is archived, moved or already merged.
 */
export function MergeButton({ ticket }: { ticket: TicketView }) {
  const t = useText();
  const [open, { open: show, close }] = useDisclosure();
  const canMerge = useMay('ticket.edit') && !ticket.archived && !isWorkedOnElsewhere(ticket);
  useShortcuts(canMerge ? [{ keys: '', label: t.ticketMerge.open, group: 'ticket', run: show }] : []);
  if (!canMerge) return null;
  return (
    <>
      <Action label={t.ticketMerge.open} icon={IconArrowMerge} onClick={show} />
      <Dialog opened={open} onClose={close} title={t.ticketMerge.title({ count: 1, number: numberOf(ticket) })}>
        <MergeForm ids={[ticket.id]} close={close} />
      </Dialog>
    </>
  );
}

/** A button that undoes the merge of this ticket into another. That is possible at any time, because merging copies nothing. */
function UndoMerge({ ticket }: { ticket: Parameters<typeof numberOf>[0] & { id: string } }) {
  const t = useText();
  const client = useQueryClient();
  const canEdit = useMay('ticket.edit');
  const undo = useAction(async () => {
    const result = await bulkEdit(
      client,
      { records: [ticket.id] },
      { action: 'unmerge', changes: [{ op: 'set', field: 'merged_into', value: null, seen: [] }] },
    );
    toastRefusals(result);
    if (result.refused === 0) toast({ tone: 'good', message: t.ticketMerge.undone({ number: numberOf(ticket) }) });
  });
  if (!canEdit) return null;
  return (
    <Button variant="subtle" size="compact-xs" loading={undo.isPending} onClick={undo.run}>
      {t.ticketMerge.undo}
    </Button>
  );
}

/**
 * Shows the ticket that this one was merged into, and the tickets merged into it with their requesters and watchers. Each merge has a
 * control to undo it, unless it is a conversion.
 */
export function MergedTickets({ ticket }: { ticket: TicketView }) {
  const t = useText();
  const { mergedInto: into, merged, converted } = ticket;
  const former = ticket.convertedFrom?.at(-1);
  return (
    <>
      {into !== undefined && (
        <Alert
          variant="light"
          icon={<IconArrowMerge size={18} stroke={1.5} aria-hidden />}
          title={
            <span className={classes.merged}>
              {converted === true ? t.ticketMerge.convertedTo : t.ticketMerge.merged}{' '}
              <RecordLink record={into}>{`${numberOf(into)} ${into.title}`.trim()}</RecordLink>
              {into.status !== undefined && (
                <StatusBadge
                  status={into.status}
                  label={into.statusLabel ?? into.status}
                  phase={into.statusPhase ?? ''}
                />
              )}
            </span>
          }
        >
          {t.ticketMerge.mergedHint} {converted !== true && <UndoMerge ticket={ticket} />}
        </Alert>
      )}
      {former !== undefined && (
        <p className="smallPrint">
          {t.ticketMerge.convertedFrom} <RecordLink record={former}>{numberOf(former)}</RecordLink>
        </p>
      )}
      {(merged ?? []).length > 0 && (
        <section aria-label={t.ticketMerge.mergedTickets}>
          <h2 className={classes.groupTitle}>{t.ticketMerge.mergedTickets}</h2>
          <ul className={classes.mergedList}>
            {(merged ?? []).map((source) => {
              const peopleWaiting = [source.caller, ...(source.watchers ?? [])].filter(
                (name) => name !== undefined && name !== '',
              );
              return (
                <li key={source.id}>
                  <span>
                    <RecordLink record={source}>{`${numberOf(source)} ${source.title}`.trim()}</RecordLink>{' '}
                    {peopleWaiting.length > 0 && (
                      <span className="muted">
                        {t.ticketMerge.otherRequesters({
                          names: [...new Set(peopleWaiting)].join(', '),
                          count: new Set(peopleWaiting).size,
                        })}
                      </span>
                    )}{' '}
                    {composerDrafts().some(({ record }) => record === source.id) && (
                      <RecordLink record={source}>{t.ticketMerge.unsentDraft}</RecordLink>
                    )}
                  </span>
                  <UndoMerge ticket={source} />
                </li>
              );
            })}
          </ul>
        </section>
      )}
    </>
  );
}
