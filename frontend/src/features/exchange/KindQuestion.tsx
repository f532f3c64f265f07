import { Select } from '@mantine/core';
import type { ImportTable } from '@/bridge/api.gen';
import { useLanguage, useText } from '@/state/language';
import { useImportableKinds } from '@/records/kinds';

interface Props {
  table: ImportTable;
  /** The kinds that match the column headings, most likely first. */
  likely: readonly string[];
  choose: (kind: string) => void;
}

/** Asks which kind of record the rows are. Nothing is preselected, so that nobody confirms a guess by accident. */
export function KindQuestion({ table, likely, choose }: Props) {
  const t = useText();
  const language = useLanguage();
  const kinds = useImportableKinds().map((kind) => ({ value: kind.kind, label: kind.plural[language] }));
  const data = [
    { group: t.exchange.likelyKinds, items: likely.flatMap((name) => kinds.filter((option) => option.value === name)) },
    { group: t.exchange.otherKinds, items: kinds.filter((option) => !likely.includes(option.value)) },
  ];
  return (
    <Select
      label={t.exchange.questions.kind}
      description={`${t.exchange.columns}: ${table.columns.map((column) => column.name).join(', ')}`}
      placeholder={t.exchange.choose}
      required
      searchable
      value={null}
      maw={520}
      data={data}
      onChange={(kind) => {
        if (kind !== null) choose(kind);
      }}
    />
  );
}
