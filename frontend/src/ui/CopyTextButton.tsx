import { Button, type ButtonProps } from '@mantine/core';
import { useClipboard } from '@mantine/hooks';
import { useText } from '@/state/language';

/** A button that copies `value` to the clipboard and briefly confirms it. */
export function CopyTextButton({ value, label, ...props }: ButtonProps & { value: string; label?: string }) {
  const t = useText();
  const { copied, copy } = useClipboard({ timeout: 1000 });
  return (
    <Button variant="default" {...props} onClick={() => copy(value)}>
      {copied ? t.common.copied : (label ?? t.common.copy)}
    </Button>
  );
}
