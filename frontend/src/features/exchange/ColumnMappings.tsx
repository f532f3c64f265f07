import type { ImportColumn, ImportTable } from '@/bridge/api.gen';
import { fieldLabel, lookUp } from '@/lib/i18n';
import { useText } from '@/state/language';
import { Table } from '@/ui/Table';
import { Select } from '@/ui/inputs/Select';
import classes from './exchange.module.css';

/** The option that marks a column as holding the record numbers of the source system. */
export const numberColumn = '#number';
/** The option that leaves a column or a value out of the import. */
export const skipOption = '#nothing';

interface Props {
  caption: string;
  table: ImportTable;
  /** The columns to show. Those with the same heading share a row. */
  columns: readonly ImportColumn[];
  /** The options that replace the detected ones, by heading. */
  chosen: Record<string, string>;
  choose: (column: string, field: string) => void;
}

/**
 * Maps columns of an imported table to a field, to the source system's record number, or to nothing. It shows their sample values, and why
 * a column is in doubt. Renders nothing without columns.
 */
export function ColumnMappings({ caption, table, columns, chosen, choose }: Props) {
  const t = useText();
  const names = [...new Set(columns.map((column) => column.name))].filter((name) => name !== '');
  const data = [
    { value: skipOption, label: t.importExport.doNotImport },
    { value: numberColumn, label: t.importExport.formerNumber },
    ...table.fields.map((field) => ({
      value: field.key,
      label: lookUp(t.importExport.extraFields, field.key) ?? fieldLabel(t, field.label),
    })),
  ];
  if (names.length === 0) return null;
  return (
    <div className={classes.layoutRows} data-question={columns.some(({ doubt }) => doubt !== undefined) || undefined}>
      <Table
        variant="plain"
        caption={caption}
        columns={[
          { label: t.importExport.column, rowHeader: true },
          { label: t.importExport.targetField },
          { label: t.importExport.sampleValues, className: 'muted' },
        ]}
        rows={names.map((name) => {
          const column = columns.find((candidate) => candidate.name === name);
          const detected = column?.field ?? (name === table.key ? numberColumn : skipOption);
          return {
            key: name,
            cells: [
              name,
              <>
                <Select
                  size="xs"
                  aria-label={`${name}: ${t.importExport.targetField}`}
                  data={data}
                  value={chosen[name] ?? detected}
                  onChange={(field) => {
                    choose(name, field);
                  }}
                />
                {column?.due === true && <span className="muted">{t.importExport.dueCalculated}</span>}
                {column?.doubt !== undefined && chosen[name] === undefined && (
                  <span className="muted">{t.importExport.doubts[reasonToShow(column, column.doubt)]}</span>
                )}
              </>,
              columns
                .filter((candidate) => candidate.name === name)
                .flatMap((candidate) => candidate.samples)
                .slice(0, 3)
                .join(' · '),
            ],
          };
        })}
      />
    </div>
  );
}

/** Whether a column is imported into a field other than the additional details. */
export function hasOwnField({ field }: ImportColumn): boolean {
  return field !== undefined && field !== 'other_details';
}

/** A preselected field is a guess, even if the heading is not recognised. */
function reasonToShow(column: ImportColumn, doubt: NonNullable<ImportColumn['doubt']>) {
  return doubt === 'unrecognised' && hasOwnField(column) ? 'guessed' : doubt;
}
