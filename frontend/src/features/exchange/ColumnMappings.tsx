import { useState } from 'react';
import type { ImportColumn, ImportTable } from '@/bridge/api.gen';
import type { ImportCorrections } from '@/bridge/types';
import { fieldLabel, labelFromKey, lookUp } from '@/lib/i18n';
import { useText } from '@/state/language';
import { Table } from '@/ui/Table';
import { Select } from '@/ui/inputs/Select';
import { describedBelow, Doubt } from './Doubt';
import classes from './exchange.module.css';
import { QuestionInput } from './QuestionInput';
import { type Corrections, isOpen } from './useCorrections';
import { isUnknown, skipOption, ValueMappings } from './ValueMappings';

/** The option that marks a column as holding the record numbers of the source system. */
const numberOption = '#number';
/** A wider table lists only the columns that have values or a field. */
const allColumnsMax = 100;

/** Returns a column for each heading, with the samples of all that share it. */
function distinctColumns({ columns }: ImportTable): ImportColumn[] {
  const listed = columns.filter(
    ({ name, field, samples }) =>
      name !== '' && (columns.length <= allColumnsMax || field !== undefined || samples.length > 0),
  );
  const distinct = new Map<string, ImportColumn>();
  for (const column of listed) {
    const earlier = distinct.get(column.name)?.samples ?? [];
    distinct.set(column.name, { ...column, samples: [...earlier, ...column.samples].slice(0, 3) });
  }
  return [...distinct.values()];
}

function toCorrections(table: ImportTable, name: string, option: string): ImportCorrections {
  return {
    columns: { [name]: option === numberOption || option === skipOption ? '' : option },
    ...(option === numberOption ? { key: name } : name === table.key && { key: '' }),
    answers: { columns: '', values: '' }, // An earlier confirmation does not cover the doubts that this raises.
  };
}

/** Lists a table's columns with their samples, fields, formats and values. Those that are in doubt at first stay at the top. */
export function ColumnMappings({ table, corrections }: { table: ImportTable; corrections: Corrections }) {
  const t = useText();
  const texts = t.importExport;
  const columns = distinctColumns(table);
  const formatsOf = (name: string) => table.questions.filter(({ column }) => column === name);
  const listsValues = ({ name, field }: ImportColumn) => columns.find((other) => other.field === field)?.name === name;
  const isDoubtful = (column: ImportColumn) =>
    column.doubt !== undefined ||
    formatsOf(column.name).some(isOpen) ||
    (listsValues(column) && table.words.some((word) => word.field === column.field && isUnknown(word)));
  const [first] = useState(() => new Set(columns.filter(isDoubtful).map(({ name }) => name)));
  const options = [
    { value: skipOption, label: texts.doNotImport },
    { value: numberOption, label: texts.formerNumber },
    ...table.fields.map(({ key, label }) => ({
      value: key,
      label: lookUp(texts.extraFields, key) ?? fieldLabel(t, label),
    })),
  ];
  const values = (field: string) => <ValueMappings key={field} table={table} field={field} corrections={corrections} />;
  const noteOn = ({ name, field, doubt, due }: ImportColumn) => {
    if (doubt !== undefined) return <Doubt reason={texts.doubts[doubt]} />;
    return due === true ? texts.dueCalculated : name === table.key && field !== undefined && texts.identifiesRows;
  };
  const rows = columns
    .toSorted((a, b) => Number(first.has(b.name)) - Number(first.has(a.name)))
    .map((column) => ({
      key: column.name,
      cells: [
        column.name,
        column.samples.map((sample, i) => <div key={i}>{sample}</div>),
        <div className={classes.controls}>
          <Select
            size="xs"
            aria-label={`${column.name}: ${texts.targetField}`}
            inputWrapperOrder={describedBelow}
            description={noteOn(column)}
            data={options}
            {...corrections.bind(
              `column/${column.name}`,
              column.field ?? (column.name === table.key ? numberOption : skipOption),
              (option) => toCorrections(table, column.name, option),
            )}
          />
          {formatsOf(column.name).map((question) => (
            <QuestionInput key={question.about} question={question} corrections={corrections} />
          ))}
          {column.field !== undefined && listsValues(column) && values(column.field)}
        </div>,
      ],
    }));
  // The importer derives some fields from columns that are mapped to others.
  const derived = [...new Set(table.words.map(({ field }) => field))]
    .filter((field) => !columns.some((column) => column.field === field))
    .map((field) => ({
      key: `#${field}`,
      cells: [labelFromKey(t, field), null, <div className={classes.controls}>{values(field)}</div>],
    }));
  return (
    <Table
      variant="multiline"
      className={classes.columns}
      caption={texts.columnsTitle}
      columns={[
        { label: texts.column, rowHeader: true },
        { label: texts.sampleValues, className: classes.cellSamples },
        { label: texts.targetField },
      ]}
      rows={[...rows, ...derived]}
    />
  );
}
