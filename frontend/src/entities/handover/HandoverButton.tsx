import { Button } from '@mantine/core';
import { useState } from 'react';
import { useText } from '@/state/language';
import { Dialog } from '@/ui/Dialog';
import { type Handed, HandOverForm } from './HandoverForm';

interface HandOverProps extends Handed {
  label?: string;
  disabled?: boolean;
}

/** The way to hand devices out or to take them back, with a signature. */
export function HandOverButton({ label, disabled = false, ...handed }: HandOverProps) {
  const t = useText();
  const [open, setOpen] = useState(false);
  const out = handed.direction === 'out';
  const [only] = handed.devices;
  const what = handed.devices.length === 1 && only !== undefined ? only.title : t.stock.devices(handed.devices.length);
  const shut = () => {
    setOpen(false);
  };
  return (
    <>
      <Button
        variant="default"
        size="compact-sm"
        disabled={disabled}
        onClick={() => {
          setOpen(true);
        }}
      >
        {label ?? (out ? t.stock.handOut : t.stock.takeBack)}
      </Button>
      <Dialog
        opened={open}
        onClose={shut}
        title={out ? t.stock.handOutTitle(what) : t.stock.takeBackTitle(what)}
        closeOnClickOutside={false}
      >
        {open && <HandOverForm {...handed} close={shut} />}
      </Dialog>
    </>
  );
}
