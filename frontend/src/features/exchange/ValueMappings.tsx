import { Button } from '@mantine/core';
import { useState } from 'react';
import type { ImportTable, ImportValueMapping } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { useImportableKinds } from '@/records/kinds';
import { Select } from '@/ui/inputs/Select';
import { describedBelow, Doubt } from './Doubt';
import classes from './exchange.module.css';
import type { Corrections } from './useCorrections';
import { useEverListed } from './useEverListed';

/** The option that leaves a column or a value out of the import. */
export const skipOption = '#nothing';

/** The pseudo-field for a column that says whether a row is an incident, request, problem or change. */
const ticketKind = 'ticket_kind';
const ticketKinds = ['incident', 'request', 'problem', 'change'];

export const isUnknown = ({ known, kept }: ImportValueMapping) => !known && kept !== true;

/** Returns the options for the values of a field. */
function useOptions(table: ImportTable, name: string) {
  const t = useText();
  const kinds = useImportableKinds().filter(({ kind }) => ticketKinds.includes(kind));
  const fields = useMeta()?.kinds.find((kind) => kind.name === table.kind)?.fields;
  if (name === ticketKind) return kinds.map((kind) => ({ value: kind.kind, label: kind.texts(t).singular }));
  const field = fields?.find((known) => known.name === name);
  const choices =
    field?.type === 'flag'
      ? (['yes', 'no'] as const).map((value) => ({ value, label: t.common[value] }))
      : (field?.choices ?? []).map(({ key, label }) => ({ value: key, label: t.term(label) }));
  return [{ value: skipOption, label: t.importExport.doNotImport }, ...choices];
}

interface Props {
  table: ImportTable;
  field: string;
  corrections: Corrections;
}

/** Maps the values that a table has for a field to its choices. It lists the unknown ones, and the others on demand. */
export function ValueMappings({ table, field, corrections }: Props) {
  const t = useText().importExport;
  const options = useOptions(table, field);
  const words = table.words.filter((word) => word.field === field);
  const unknown = useEverListed(words.filter(isUnknown).map(({ word }) => word));
  const [showsAll, setShowsAll] = useState(false);
  const others = words.filter(({ word }) => !unknown.includes(word));
  const kindLabel = field === ticketKind ? options.find(({ value }) => value === table.kind)?.label : undefined;
  const input = (entry: ImportValueMapping) => (
    <Select
      key={entry.word}
      size="xs"
      label={`${entry.word} (${t.rows({ count: entry.count })})`}
      placeholder={kindLabel ?? (entry.kept === true ? t.newCategory : t.noCounterpart)}
      inputWrapperOrder={describedBelow}
      description={
        isUnknown(entry) && <Doubt reason={entry.suggested === undefined ? t.doubts.unknown : t.doubts.similar} />
      }
      data={options}
      {...corrections.bind(
        `word/${field}/${entry.word}`,
        entry.known ? (entry.key ?? skipOption) : entry.suggested,
        (key) => ({
          words: { [field]: { [entry.word]: key === skipOption ? '' : key } },
        }),
      )}
    />
  );
  return (
    <>
      {words.filter(({ word }) => unknown.includes(word)).map(input)}
      {others.length > 0 && (
        <Button
          variant="subtle"
          size="compact-xs"
          className={classes.moreValues}
          aria-expanded={showsAll}
          onClick={() => {
            setShowsAll(!showsAll);
          }}
        >
          {t.knownValues({ count: others.length })}
        </Button>
      )}
      {showsAll && others.map(input)}
    </>
  );
}
