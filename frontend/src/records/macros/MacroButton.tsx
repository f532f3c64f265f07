import { useDisclosure } from '@mantine/hooks';
import { IconBolt } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { Macro, RecordView, Ref } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { errorMessage } from '@/lib/i18n';
import { bulkEdit } from '@/state/bulk';
import { useText } from '@/state/language';
import { useShortcuts } from '@/state/shortcuts';
import { toast, toastError } from '@/state/toasts';
import { ButtonTooltip } from '@/ui/ButtonTooltip';
import { Dialog } from '@/ui/Dialog';
import { useToastWithUndo } from '@/records/useUndo';
import { IconButton } from '@/ui/buttons';
import { CategoryConfirmation } from '../restriction/CategoryWarning';
import { optionsQuery, restrictingCategory } from '../restriction/restriction';
import { MacroList } from './MacroList';

/**
 * A button (shortcut m) that opens a record's macros and runs the chosen one, after a confirmation if its category restricts the ticket.
 * Hidden for archived records and kinds without macros.
 */
export function MacroButton({ record }: { record: RecordView }) {
  const t = useText();
  const client = useQueryClient();
  const toastWithUndo = useToastWithUndo();
  const macros = useQuery(queries.macros([record.kind])).data ?? [];
  const [open, { open: show, close }] = useDisclosure();
  const [busy, setBusy] = useState(false);
  const [pending, setPending] = useState<{ macro: Macro; team: Ref } | null>(null);
  const offered = macros.length > 0 && !record.archived;
  const apply = async (macro: Macro, restrictedTo?: Ref) => {
    const label = t.term(macro.label);
    setBusy(true);
    try {
      const done = await bulkEdit(
        client,
        { records: [record.id] },
        { action: 'macro', macro: macro.key },
        restrictedTo !== undefined,
      );
      const [refused] = done.reasons;
      if (refused !== undefined)
        toast({
          tone: 'bad',
          message: t.macros.refused({ macro: label, reason: errorMessage(t, refused.code, refused.sentence) }),
        });
      else if (done.changed === 0) toast({ tone: 'idle', message: t.macros.noEffect({ macro: label }) });
      // Undo is not offered, because restoring the category would not lift the restriction.
      else if (restrictedTo !== undefined)
        toast({ tone: 'good', message: t.restriction.done({ team: restrictedTo.title }) });
      else toastWithUndo(t.macros.applied({ macro: label }), done);
    } catch (error) {
      toastError(error);
    }
    setBusy(false);
    close();
  };
  const run = async (macro: Macro) => {
    const category = restrictingCategory(record, macro.category ?? '');
    setBusy(true);
    try {
      const team =
        category === '' ? undefined : (await client.fetchQuery(optionsQuery({ kind: record.kind, category }))).default;
      if (team === undefined) await apply(macro);
      else {
        close();
        setPending({ macro, team });
      }
    } catch (error) {
      toastError(error);
    }
    setBusy(false);
  };
  useShortcuts(
    offered
      ? [
          { keys: 'm', label: t.macros.open, group: 'ticket', run: show },
          ...macros.map((macro) => ({
            keys: '',
            label: `${t.macros.many}: ${t.term(macro.label)}`,
            group: 'ticket' as const,
            run: () => void run(macro),
          })),
        ]
      : [],
  );
  if (!offered) return null;
  return (
    <>
      <ButtonTooltip label={`${t.macros.open} (M)`}>
        <IconButton aria-label={t.macros.open} onClick={show}>
          <IconBolt size={18} stroke={1.5} />
        </IconButton>
      </ButtonTooltip>
      <Dialog opened={open} onClose={close} title={t.macros.open}>
        <p className="muted" style={{ marginBottom: 8 }}>
          {t.macros.hint}
        </p>
        <MacroList macros={macros} busy={busy} choose={(macro) => void run(macro)} />
      </Dialog>
      {pending !== null && (
        <CategoryConfirmation
          team={pending.team}
          action={t.restriction.confirmMacro}
          confirm={() => {
            setPending(null);
            void apply(pending.macro, pending.team);
          }}
          close={() => {
            setPending(null);
          }}
        />
      )}
    </>
  );
}
