import { Checkbox, Group } from '@mantine/core';
import { lookUp } from '@/lib/i18n';
import { useKind } from '@/records/kinds';
import { useText } from '@/state/language';
import { Select } from '@/ui/inputs/Select';
import { CommitInput } from './CommitInput';
import editors from './editors.module.css';
import { type Mapping, type UpdateValue, getMappings, getString, getStrings, moveItem, withValue } from './formValue';
import { ReorderButtons } from './OrderedList';
import { RemoveButton } from './PresetFields';
import classes from './sla.module.css';

const defaultOrder = ['agent', 'intune', 'google', 'discovery', 'host'];
/** The standard fields that inventories report. They also report the attributes of classes. */
const reportedFields = new Set(['name', 'class', 'user', 'location', 'asset_tag', 'serial', 'manufacturer', 'model']);

/** Returns the order in effect: sources that a list leaves out follow in the inherited order. */
const orderOf = (mapping: Mapping, inherited: readonly string[]): string[] => [
  ...new Set([...getStrings(mapping, 'order'), ...inherited]),
];

/** Edits which source wins when inventories disagree about an asset, in general and for single attributes. */
export function PrecedenceForm({ value, change }: { value: Mapping; change: UpdateValue }) {
  const t = useText();
  const texts = t.inventory.precedence;
  const fields = (useKind('asset').detail?.fields ?? [])
    .filter((field) => field.own === true || reportedFields.has(field.name))
    .map(({ name, label }) => ({ value: name, label: t.term(label) }));
  const general = orderOf(value, defaultOrder);
  const exceptions = getMappings(value, 'attributes');
  const staleDays = value['stale_days'];
  const setException = (field: string, order: readonly string[] | null) => {
    change((current) => {
      const entries = new Map(getMappings(current, 'attributes').map((entry) => [getString(entry, 'field'), entry]));
      if (order === null) entries.delete(field);
      else entries.set(field, { field, order });
      return withValue(current, 'attributes', [...entries.values()]);
    });
  };
  return (
    <>
      <section className={classes.section} aria-label={texts.order}>
        <h2 className={classes.title}>{texts.order}</h2>
        <p className={classes.hint}>{texts.orderHint}</p>
        <SourceOrder
          order={general}
          inherited={defaultOrder}
          onChange={(order) => {
            change((current) => withValue(current, 'order', order));
          }}
        />
        <div className={classes.pair}>
          <CommitInput
            label={texts.staleDays}
            visible
            value={typeof staleDays === 'number' ? String(staleDays) : ''}
            placeholder="30"
            error={texts.notDays}
            commit={(text) => {
              if (!/^\d{0,4}$/.test(text)) return false;
              change((current) => withValue(current, 'stale_days', text === '' ? '' : Number(text)));
              return true;
            }}
          />
        </div>
        <p className={classes.hint}>{texts.staleHint}</p>
      </section>
      <section className={classes.section} aria-label={texts.exceptions}>
        <h2 className={classes.title}>{texts.exceptions}</h2>
        <p className={classes.hint}>{texts.exceptionsHint}</p>
        {exceptions.map((entry) => {
          const field = getString(entry, 'field');
          const name = fields.find((option) => option.value === field)?.label ?? field;
          return (
            <div key={field} role="group" aria-label={name}>
              <Group gap="xs">
                <strong>{name}</strong>
                <RemoveButton
                  itemName={name}
                  onClick={() => {
                    setException(field, null);
                  }}
                />
              </Group>
              <SourceOrder
                order={orderOf(entry, general)}
                inherited={general}
                onChange={(order) => {
                  setException(field, order);
                }}
              />
            </div>
          );
        })}
        <Select
          size="xs"
          className={classes.addField}
          aria-label={texts.addException}
          placeholder={texts.addException}
          value={null}
          data={fields.filter((option) => !exceptions.some((entry) => getString(entry, 'field') === option.value))}
          onChange={(field) => {
            setException(field, general);
          }}
        />
      </section>
    </>
  );
}

interface SourceOrderProps {
  order: readonly string[];
  inherited: readonly string[];
  onChange: (order: readonly string[]) => void;
}

/** Reorders the sources. File imports are the only source that may be without a rank. */
function SourceOrder({ order, inherited, onChange }: SourceOrderProps) {
  const { sources, precedence } = useText().inventory;
  return (
    <>
      <ol className={editors.items}>
        {order.map((source, at) => {
          const name = lookUp(sources, source) ?? source;
          return (
            <Group key={source} component="li" justify="space-between" maw={360}>
              <span>
                <span className="num muted">{at + 1}.</span> {name}
              </span>
              <ReorderButtons
                itemName={name}
                at={at}
                count={order.length}
                minItems={order.length}
                move={(from, to) => {
                  onChange(moveItem(order, from, to));
                }}
              />
            </Group>
          );
        })}
      </ol>
      {!inherited.includes('import') && (
        <Checkbox
          size="xs"
          my="xs"
          label={precedence.rankImports}
          description={precedence.rankImportsHint}
          checked={order.includes('import')}
          onChange={(event) => {
            onChange(
              event.currentTarget.checked ? [...order, 'import'] : order.filter((source) => source !== 'import'),
            );
          }}
        />
      )}
    </>
  );
}
