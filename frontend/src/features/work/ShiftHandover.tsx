import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { lazyComponents } from '@/records/lazyComponents';
import { useText } from '@/state/language';
import { useShortcuts } from '@/state/shortcuts';
import { Dialog } from '@/ui/Dialog';

const { ShiftNoteForm } = lazyComponents(() => import('./components'), { core: true });

/** Opens a form for a handover note to the next shift, prefilled with the tickets that need attention. */
export function ShiftHandover() {
  const t = useText();
  const [open, { open: show, close }] = useDisclosure();
  useShortcuts([{ keys: '', label: t.shiftHandover.open, group: 'list', run: show }]);
  return (
    <>
      <Button variant="default" size="compact-sm" onClick={show}>
        {t.shiftHandover.open}…
      </Button>
      <Dialog opened={open} onClose={close} title={t.shiftHandover.title} size="lg">
        <ShiftNoteForm close={close} />
      </Dialog>
    </>
  );
}
