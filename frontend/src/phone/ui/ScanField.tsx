import { Button, Group, Stack, TextInput } from '@mantine/core';
import { IconArrowRight, IconCamera, IconCameraOff } from '@tabler/icons-react';
import { useState } from 'react';
import { cleanCode, maxCodeLength } from '@/lib/labelCodes';
import { useText } from '@/state/language';
import { CameraScanner } from '@/ui/inputs/Camera';
import { currentScreen, useDraft } from '../drafts';

/** Reads labels with the rear camera, one after another until it is stopped, or takes a typed code. It must not be inside a form. */
export function ScanField({
  onScan,
  startsCamera = false,
}: {
  onScan: (code: string) => void;
  startsCamera?: boolean;
}) {
  const t = useText();
  const [camera, setCamera] = useState<'off' | 'on' | 'failed'>(startsCamera ? 'on' : 'off');
  const [typed, setTyped] = useDraft(`${currentScreen()}/code`);
  const isOn = camera === 'on';
  const report = (read: string) => {
    const code = cleanCode(read);
    if (code !== '') onScan(code);
  };
  return (
    <Stack gap="xs">
      <Button
        variant={isOn ? 'default' : 'filled'}
        leftSection={isOn ? <IconCameraOff aria-hidden /> : <IconCamera aria-hidden />}
        onClick={() => setCamera(isOn ? 'off' : 'on')}
      >
        {isOn ? t.stock.stopCamera : t.stock.camera}
      </Button>
      {camera === 'failed' && <p role="alert">{t.phoneStock.cameraFailed}</p>}
      {isOn && (
        <CameraScanner
          onCode={(code) => {
            if ('vibrate' in navigator) navigator.vibrate(50);
            report(code);
          }}
          onFailed={() => setCamera('failed')}
        />
      )}
      <form
        onSubmit={(event) => {
          event.preventDefault();
          report(typed);
          setTyped('');
        }}
      >
        <Group gap="xs" align="end" wrap="nowrap">
          <TextInput
            flex={1}
            label={t.stock.scan}
            value={typed}
            maxLength={maxCodeLength}
            autoComplete="off"
            autoCorrect="off"
            autoCapitalize="characters"
            spellCheck={false}
            enterKeyHint="go"
            onChange={(event) => setTyped(event.currentTarget.value)}
          />
          <Button type="submit" variant="default" aria-label={t.phoneStock.submitCode}>
            <IconArrowRight aria-hidden />
          </Button>
        </Group>
      </form>
    </Stack>
  );
}
