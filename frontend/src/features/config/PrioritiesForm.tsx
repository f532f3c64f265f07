import { useText } from '@/state/language';
import { Table } from '@/ui/Table';
import { Select } from '@/ui/inputs/Select';
import classes from './editors.module.css';
import { type UpdateValue, getMappings, type Mapping, replaceAt, getString, withValue } from './formValue';
import { OrderedList } from './OrderedList';
import {
  getMatrix,
  type Scale,
  withLevelAdded,
  withMatrixCell,
  withLevelMoved,
  withLevelRemoved,
} from './priorityScales';

const scales: readonly Scale[] = ['impacts', 'urgencies', 'priorities'];

/** Edits the impact, urgency and priority scales and the matrix that derives the priority from impact and urgency. */
export function PrioritiesForm({ value, change }: { value: Mapping; change: UpdateValue }) {
  const t = useText();
  return (
    <>
      <PriorityMatrix value={value} change={change} />
      {scales.map((scale) => (
        <OrderedList
          key={scale}
          title={t.editors[scale]}
          hint={t.editors.seriousFirst}
          items={getMappings(value, scale)}
          columns={[
            { name: 'label', label: t.sla.name },
            { name: 'means', label: t.editors.helpText, optional: true },
          ]}
          addLabel={t.editors.newLevel}
          edit={(at, name, text) => {
            change((current) => {
              const all = getMappings(current, scale);
              return { ...current, [scale]: replaceAt(all, at, withValue(all[at] ?? {}, name, text)) };
            });
          }}
          move={(from, to) => {
            change((current) => withLevelMoved(current, scale, from, to));
          }}
          remove={(at) => {
            change((current) => withLevelRemoved(current, scale, at));
          }}
          add={(label) => {
            change((current) => withLevelAdded(current, scale, label));
          }}
        />
      ))}
    </>
  );
}

/** A table with a priority dropdown for each combination of impact and urgency. */
function PriorityMatrix({ value, change }: { value: Mapping; change: UpdateValue }) {
  const t = useText();
  const impacts = getMappings(value, 'impacts');
  const urgencies = getMappings(value, 'urgencies');
  const priorities = getMappings(value, 'priorities').map((level) => ({
    value: getString(level, 'key'),
    label: t.term(getString(level, 'label')),
  }));
  const rows = getMatrix(value);
  return (
    <section className={classes.section} aria-label={t.editors.matrix}>
      <h3 className={classes.title}>{t.editors.matrix}</h3>
      <p className={classes.hint}>{t.editors.matrixHint}</p>
      <Table
        variant="plain"
        columns={[
          { label: '', rowHeader: true, className: 'muted' },
          ...urgencies.map((urgency) => ({ label: t.editors.urgency({ label: t.term(getString(urgency, 'label')) }) })),
        ]}
        rows={impacts.map((impact, i) => {
          const row = t.editors.impact({ label: t.term(getString(impact, 'label')) });
          return {
            key: getString(impact, 'key'),
            cells: [
              row,
              ...urgencies.map((urgency, j) => (
                <Select
                  size="xs"
                  aria-label={`${row}, ${t.editors.urgency({ label: t.term(getString(urgency, 'label')) })}`}
                  data={priorities}
                  value={rows[i]?.[j] ?? null}
                  onChange={(priority) => {
                    change((current) => withMatrixCell(current, i, j, priority));
                  }}
                />
              )),
            ],
          };
        })}
      />
    </section>
  );
}
