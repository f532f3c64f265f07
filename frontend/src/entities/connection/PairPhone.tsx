import { Button, Group, Image, Stack } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import type { PairedPhones, PairingLink } from '@/bridge/api.gen';
import { connectionApi } from '@/bridge/connections';
import { formatClockTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { useAction } from '@/state/useAction';
import { Dialog } from '@/ui/Dialog';
import { Secret } from '@/ui/Secret';

/** A button and its dialog, which shows a pairing code until the phone appears in `list`, or says what must be set up first. */
export function PairPhone({ person, list }: { person: string; list: PairedPhones | undefined }) {
  const t = useText();
  const now = useNow();
  const isAdministrator = useMay('role.grant');
  const [isOpen, setOpen] = useState(false);
  const link = useAction(() => connectionApi.createPairingLink(person), { gcTime: 0 });
  const missing = list?.missing;
  const paired = list?.phones.find(({ id }) => id === link.data?.phone);
  const open = () => {
    setOpen(true);
    if (missing === undefined) link.mutate();
  };
  const content = () => {
    if (missing !== undefined)
      return (
        <>
          <p>{t.pairedPhones.missing[missing]}</p>
          {isAdministrator && <Link to="/connections">{t.pairedPhones.openIntegrations}</Link>}
        </>
      );
    if (paired !== undefined) return <p>{t.pairedPhones.paired({ name: paired.name })}</p>;
    if (link.isPending) return <p>{t.common.loading}</p>;
    if (link.isSuccess && now < new Date(link.data.until)) return <PairingCode link={link.data} />;
    return (
      <Group justify="space-between">
        {link.isSuccess && <p>{t.pairedPhones.codeExpired}</p>}
        <Button onClick={link.run}>{t.pairedPhones.newCode}</Button>
      </Group>
    );
  };
  return (
    <Group mt="xs">
      <Button variant="default" disabled={list === undefined} onClick={open}>
        {t.pairedPhones.pair}
      </Button>
      <Dialog opened={isOpen} onClose={() => setOpen(false)} title={t.pairedPhones.pair} size="lg">
        <Stack gap="sm" aria-live="polite">
          {content()}
        </Stack>
      </Dialog>
    </Group>
  );
}

function PairingCode({ link }: { link: PairingLink }) {
  const t = useText();
  const time = formatClockTime(new Date(link.until), useNow(), useLanguage());
  return (
    <>
      <p>{t.pairedPhones.scan}</p>
      <Image src={link.qrCode} alt={t.pairedPhones.qrCode} w={280} h={280} mx="auto" />
      <Secret label={t.browserAccess.types.pairingLink} value={link.url} />
      <p className="muted">{t.pairedPhones.codeHint({ time })}</p>
    </>
  );
}
