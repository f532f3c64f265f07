import { Button } from '@mantine/core';
import { IconPhone } from '@tabler/icons-react';
import { phoneLink } from '@/lib/phoneNumbers';
import { useText } from '@/state/language';

/** Calls a person. It renders nothing if they have no number. */
export function CallButton({ name, phone }: { name: string; phone?: string }) {
  const t = useText();
  if (phone === undefined) return null;
  return (
    <Button variant="default" component="a" href={phoneLink(phone)} leftSection={<IconPhone size={20} aria-hidden />}>
      {t.phonePages.call({ name })}
    </Button>
  );
}
