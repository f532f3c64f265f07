import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { lazyComponents } from '@/records/lazyComponents';
import { useText } from '@/state/language';
import { Dialog } from '@/ui/Dialog';
import type { HandoverDetails } from './HandoverForm';

const { HandoverForm } = lazyComponents(() => import('./HandoverForm'), { core: true });

interface HandoverButtonProps extends HandoverDetails {
  label?: string;
  disabled?: boolean;
}

/** Opens the dialog for handing out or taking back devices against a signature. */
export function HandoverButton({ label, disabled = false, ...handover }: HandoverButtonProps) {
  const t = useText();
  const [open, { open: show, close }] = useDisclosure();
  const out = handover.direction === 'out';
  const [only] = handover.devices;
  const what =
    handover.devices.length === 1 && only !== undefined
      ? only.title
      : t.stock.devices({ count: handover.devices.length });
  return (
    <>
      <Button variant="default" size="compact-sm" disabled={disabled} onClick={show}>
        {label ?? (out ? t.stock.checkOut : t.stock.checkIn)}
      </Button>
      <Dialog
        opened={open}
        onClose={close}
        title={out ? t.stock.checkOutTitle({ name: what }) : t.stock.checkInTitle({ name: what })}
        closeOnClickOutside={false}
      >
        {open && <HandoverForm {...handover} close={close} />}
      </Dialog>
    </>
  );
}
