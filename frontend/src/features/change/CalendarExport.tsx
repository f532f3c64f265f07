import { Button, Code, Stack } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { api } from '@/bridge/api';
import { saveDownloads } from '@/bridge/window';
import { useText } from '@/state/language';
import { toastDownload } from '@/records/downloadToast';
import { toastError } from '@/state/toasts';
import { Dialog } from '@/ui/Dialog';

const command = 'holdfast node --gateway HOST:PORT';

/** Offers the change schedule as an iCalendar file and explains how to subscribe to it. */
export function CalendarExport() {
  const t = useText();
  const [opened, { open, close }] = useDisclosure();
  const save = async () => {
    const saveOptions = { title: t.changes.saveCalendar, name: 'changes.ics', kind: 'iCalendar', extensions: ['ics'] };
    const savedPath = await saveDownloads(saveOptions, [api.changeCalendarUrl()]);
    toastDownload(t, savedPath);
    close();
  };
  return (
    <>
      <Button variant="default" size="compact-sm" onClick={open}>
        {t.changes.toCalendar}
      </Button>
      <Dialog opened={opened} onClose={close} title={t.changes.schedule}>
        <Stack align="start">
          {t.changes.calendarHint}
          <Button onClick={() => void save().catch(toastError)}>{t.changes.saveCalendar}</Button>
          <span className="muted">{t.changes.subscribeHint}</span>
          <Code>{command}</Code>
        </Stack>
      </Dialog>
    </>
  );
}
