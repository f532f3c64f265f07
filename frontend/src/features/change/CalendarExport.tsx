import { Button, Code, Stack } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { api } from '@/bridge/api';
import { saveDownloads } from '@/bridge/window';
import { useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import { Dialog } from '@/ui/Dialog';

const command = 'holdfast node --gateway HOST:PORT';

/** Hands the schedule to a calendar program. */
export function ToCalendar() {
  const t = useText();
  const [opened, { open, close }] = useDisclosure();
  const save = async () => {
    const question = { title: t.changes.saveCalendar, name: 'changes.ics', kind: 'iCalendar', extensions: ['ics'] };
    const where = await saveDownloads(question, [api.changeCalendarUrl()]);
    if (where !== null) toast({ tone: 'good', sentence: t.exchange.exported(where) });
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
