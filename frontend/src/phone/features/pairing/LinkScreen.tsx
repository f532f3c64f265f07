import { Button, Stack, TextInput } from '@mantine/core';
import { useState } from 'react';
import { Redirect, useLocation } from 'wouter';
import { useStore } from '@/lib/store';
import { useText } from '@/state/language';
import { CameraScanner } from '@/ui/inputs/Camera';
import { useSession } from '../../datasets';
import { connection } from '../../sync';
import { Notice } from '../../ui/layout';
import { Screen } from '../../ui/Screen';
import { tokenInLink } from './link';
import { InstallFirst } from './notices';

/** Asks for a pairing link, by camera or from the clipboard. The link is a secret, so it is not saved as a draft. */
export function LinkScreen() {
  const t = useText();
  const [, navigate] = useLocation();
  const { state, reason } = useStore(connection);
  const isPaired = useSession() !== undefined;
  const [wasPaired] = useState(isPaired);
  const [isScanning, setScanning] = useState(false);
  const [link, setLink] = useState('');
  const [problem, setProblem] = useState<string>();
  if (isPaired && !wasPaired) return <Redirect to="/" replace />; // the browser already had a valid cookie
  const open = (text: string) => {
    const token = tokenInLink(text, location.origin);
    if (token === undefined) setProblem(t.phonePairing.notALink({ server: location.host }));
    else navigate(`/pair/${token}`, { replace: true });
  };
  return (
    <Screen title={t.phonePairing.title} back={isPaired ? '/more' : undefined}>
      {state === 'revoked' && <Notice tone="bad">{t.phonePairing.revoked}</Notice>}
      {state === 'failed' && <Notice tone="risk">{reason}</Notice>}
      <InstallFirst />
      <p>{t.phonePairing.instructions}</p>
      {isPaired && <p>{t.phonePairing.workIsKept}</p>}
      {problem !== undefined && <Notice tone="bad">{problem}</Notice>}
      {isScanning && (
        <CameraScanner
          onCode={open}
          onFailed={() => {
            setScanning(false);
            setProblem(t.phonePairing.cameraFailed);
          }}
        />
      )}
      <Button
        onClick={() => {
          setProblem(undefined);
          setScanning(!isScanning);
        }}
      >
        {isScanning ? t.phonePairing.stopCamera : t.phonePairing.scan}
      </Button>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          open(link);
        }}
      >
        <Stack gap="sm">
          <TextInput
            label={t.phonePairing.paste}
            inputMode="url"
            autoComplete="off"
            autoCapitalize="none"
            spellCheck={false}
            value={link}
            onChange={(event) => setLink(event.currentTarget.value)}
          />
          <Button type="submit" variant="default">
            {t.phonePairing.openLink}
          </Button>
        </Stack>
      </form>
    </Screen>
  );
}
