import type { ImportTable } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { useImportableKinds } from '@/records/kinds';
import { Select } from '@/ui/inputs/Select';

interface Props {
  table: ImportTable;
  /** The kinds that match the column headings, most likely first. */
  likely: readonly string[];
  choose: (kind: string) => void;
}

/** Asks which kind of record the rows are. Nothing is preselected, so that nobody confirms a guess by accident. */
export function KindQuestion({ table, likely, choose }: Props) {
  const t = useText();
  const kinds = useImportableKinds().map((kind) => ({ value: kind.kind, label: kind.texts(t).plural }));
  const data = [
    {
      group: t.importExport.likelyKinds,
      items: likely.flatMap((name) => kinds.filter((option) => option.value === name)),
    },
    { group: t.importExport.otherKinds, items: kinds.filter((option) => !likely.includes(option.value)) },
  ];
  return (
    <Select
      label={t.importExport.questions.kind}
      description={`${t.importExport.columns}: ${table.columns.map((column) => column.name).join(', ')}`}
      placeholder={t.importExport.choose}
      required
      value={null}
      maw={520}
      data={data}
      onChange={choose}
    />
  );
}
