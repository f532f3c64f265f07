import { Select } from '@mantine/core';
import { useText } from '@/state/language';
import classes from './editors.module.css';
import { type ChangeValue, groupsOf, type Group, replaced, textOf, withValue } from './formValue';
import { Items } from './OrderedList';
import { matrixOf, type Scale, withAdded, withCell, withMoved, withRemoved } from './priorityScales';

const scales: readonly Scale[] = ['impacts', 'urgencies', 'priorities'];

/** Edits the impact, urgency and priority scales and the matrix that derives the priority from impact and urgency. */
export function PrioritiesForm({ value, change }: { value: Group; change: ChangeValue }) {
  const t = useText();
  return (
    <>
      <PriorityMatrix value={value} change={change} />
      {scales.map((scale) => (
        <Items
          key={scale}
          title={t.editors[scale]}
          hint={t.editors.seriousFirst}
          items={groupsOf(value, scale)}
          columns={[
            { name: 'label', label: t.levels.name },
            { name: 'means', label: t.editors.means, optional: true },
          ]}
          fresh={t.editors.newStep}
          edit={(at, name, text) => {
            change((current) => {
              const all = groupsOf(current, scale);
              return { ...current, [scale]: replaced(all, at, withValue(all[at] ?? {}, name, text)) };
            });
          }}
          move={(from, to) => {
            change((current) => withMoved(current, scale, from, to));
          }}
          remove={(at) => {
            change((current) => withRemoved(current, scale, at));
          }}
          add={(label) => {
            change((current) => withAdded(current, scale, label));
          }}
        />
      ))}
    </>
  );
}

function PriorityMatrix({ value, change }: { value: Group; change: ChangeValue }) {
  const t = useText();
  const impacts = groupsOf(value, 'impacts');
  const urgencies = groupsOf(value, 'urgencies');
  const priorities = groupsOf(value, 'priorities').map((level) => ({
    value: textOf(level, 'key'),
    label: t.common.word(textOf(level, 'label')),
  }));
  const rows = matrixOf(value);
  return (
    <section className={classes.section} aria-label={t.editors.matrix}>
      <h3 className={classes.title}>{t.editors.matrix}</h3>
      <p className={classes.hint}>{t.editors.matrixHint}</p>
      <table className={classes.matrix}>
        <thead>
          <tr>
            <td />
            {urgencies.map((urgency) => (
              <th key={textOf(urgency, 'key')} scope="col">
                {t.editors.urgency(t.common.word(textOf(urgency, 'label')))}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {impacts.map((impact, i) => {
            const row = t.editors.impact(t.common.word(textOf(impact, 'label')));
            return (
              <tr key={textOf(impact, 'key')}>
                <th scope="row">{row}</th>
                {urgencies.map((urgency, j) => (
                  <td key={textOf(urgency, 'key')}>
                    <Select
                      size="xs"
                      aria-label={`${row}, ${t.editors.urgency(t.common.word(textOf(urgency, 'label')))}`}
                      allowDeselect={false}
                      data={priorities}
                      value={rows[i]?.[j] ?? null}
                      onChange={(priority) => {
                        if (priority !== null) change((current) => withCell(current, i, j, priority));
                      }}
                    />
                  </td>
                ))}
              </tr>
            );
          })}
        </tbody>
      </table>
    </section>
  );
}
