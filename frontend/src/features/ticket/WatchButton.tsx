import { Button } from '@mantine/core';
import type { FieldView } from '@/bridge/api.gen';
import { asList } from '@/state/mutations';
import type { RecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { useMay, useMyself } from '@/state/metadata';
import { useShortcuts } from '@/state/shortcuts';

/** Puts oneself among the watchers of a ticket, who find it under My work, or takes oneself out. */
export function WatchButton({ field, edits }: { field: FieldView; edits: RecordEdits }) {
  const t = useText();
  const me = useMyself()?.id ?? '';
  const offered = useMay('ticket.edit') && me !== '' && field.readOnly !== true;
  const watches = asList(field.value).includes(me);
  const label = watches ? t.ticket.unwatch : t.ticket.watch;
  const oneself = { field: field.name, value: me };
  const toggle = () =>
    void edits.save('edit', [watches ? { op: 'remove', ...oneself, seen: field.seen } : { op: 'add', ...oneself }]);
  useShortcuts(offered ? [{ keys: '', label, group: 'ticket', run: toggle }] : []);
  if (!offered) return null;
  return (
    <Button variant="subtle" size="compact-xs" ml={120} style={{ alignSelf: 'flex-start' }} onClick={toggle}>
      {label}
    </Button>
  );
}
