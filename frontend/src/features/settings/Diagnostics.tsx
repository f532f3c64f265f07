import { Button, Textarea } from '@mantine/core';
import { helpApi } from '@/bridge/help';
import { saveText } from '@/bridge/window';
import { useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import { useAction } from '@/state/useAction';
import { Dialog } from '@/ui/Dialog';
import { Section } from '@/ui/page';

const fileName = 'holdfast-diagnostics.txt';

/** A button that generates the diagnostics report and shows it in a dialog, from which the user can save exactly that text to a file. */
export function Diagnostics() {
  const t = useText();
  const { data, mutate, reset, isPending } = useAction(helpApi.diagnostics);
  const text = data?.text ?? '';
  const save = () => {
    saveText(
      { title: t.help.saveDiagnostics, name: fileName, kind: t.help.diagnostics, extensions: ['txt'] },
      text,
      'text/plain',
    ).then((savedPath) => {
      if (savedPath !== null) toast({ tone: 'good', message: t.importExport.exported({ path: savedPath }) });
    }, toastError);
  };
  return (
    <Section title={t.help.diagnostics} hint={t.help.diagnosticsHint}>
      <Button
        variant="default"
        loading={isPending}
        onClick={() => {
          mutate();
        }}
      >
        {t.help.showDiagnostics}
      </Button>
      <Dialog opened={data !== undefined} onClose={reset} title={t.help.diagnostics} size="xl">
        <Textarea readOnly rows={20} lang="en" aria-label={t.help.diagnostics} value={text} />
        <Button mt="md" onClick={save}>
          {t.help.saveDiagnostics}
        </Button>
      </Dialog>
    </Section>
  );
}
