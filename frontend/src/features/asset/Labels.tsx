import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useState } from 'react';
import { api } from '@/bridge/api';
import { siteZone } from '@/lib/zone';
import { useLanguage, useText } from '@/state/language';
import { Dialog } from '@/ui/Dialog';
import type { BulkActionProps } from '@/records/feature';
import { savePdf } from '@/records/pdf/savePdf';
import { WholeNumberInput } from '@/ui/inputs/NumberInputs';
import { Form, useForm } from '@/ui/Form';
import { Select } from '@/ui/inputs/Select';

/** The supported label sheet formats, with the number of labels on each. */
const labelsPerSheet = { L7160: 21, L7159: 24, '3475': 24, L4731: 189 } as const;
type Sheet = keyof typeof labelsPerSheet;
const isSheet = (key: string | null): key is Sheet => key !== null && key in labelsPerSheet;

/** A button that opens the dialog for printing labels for the selected assets. */
export function PrintLabelsButton({ target, count }: BulkActionProps) {
  const t = useText();
  const [open, { open: show, close }] = useDisclosure();
  return (
    <>
      <Button variant="default" size="compact-sm" onClick={show}>
        {t.stock.labels}
      </Button>
      <Dialog opened={open} onClose={close} title={t.stock.labelsTitle({ count })} size="sm">
        <LabelSheetForm target={target} close={close} />
      </Dialog>
    </>
  );
}

/** Asks for the sheet format and the first free label, then saves the selected assets' labels as a PDF. */
function LabelSheetForm({ target, close }: { target: BulkActionProps['target']; close: () => void }) {
  const t = useText();
  const language = useLanguage();
  const [sheet, setSheet] = useState<Sheet>('L7160');
  const [first, setFirst] = useState(1);
  const form = useForm(async () => {
    const selection =
      'records' in target
        ? { record: [...target.records] }
        : { view: target.list.view, q: target.list.q, filter: [...(target.list.filter ?? [])] };
    await savePdf(t, t.stock.labelsFile, api.labelsUrl({ language, zone: siteZone(), ...selection, sheet, first }));
    close();
  });
  return (
    <Form form={form} submitLabel={t.stock.print} submitProps={{ fullWidth: true }}>
      <Select
        label={t.stock.sheetOf}
        data={Object.keys(labelsPerSheet)
          .filter(isSheet)
          .map((key) => ({ value: key, label: t.stock.sheets[key] }))}
        value={sheet}
        onChange={(key) => {
          setSheet(key);
          setFirst(1);
        }}
      />
      <WholeNumberInput
        label={t.stock.firstLabel}
        description={t.stock.firstLabelHint}
        upTo={labelsPerSheet[sheet]}
        required
        withAsterisk={false}
        value={first}
        onChange={(value) => {
          if (value !== null) setFirst(value);
        }}
      />
    </Form>
  );
}
