import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { useKind } from '@/records/kinds';
import { MultiSelect, Select } from '@/ui/inputs/Select';
import { ActionFields } from './ActionFields';
import { NameInput } from './EntryInputs';
import { type UpdateValue, type Mapping, getStrings, withValue } from './formValue';
import classes from './sla.module.css';

const defaultKinds = ['incident', 'request'];
const digits = ['1', '2', '3', '4', '5', '6', '7', '8', '9'];

/** Edits a macro: its name, shortcut digit and record kinds, and the status, tags, field values, reply and note that it applies. */
export function MacroForm({ value, change }: { value: Mapping; change: UpdateValue }) {
  const t = useText();
  const kinds = useQuery(queries.kinds()).data ?? [];
  const chosen = getStrings(value, 'kinds');
  const { detail } = useKind(chosen[0] ?? 'incident');
  const digit = value['digit'];
  const set = (name: string, next: unknown) => {
    change((current) => withValue(current, name, next));
  };
  return (
    <>
      <div className={classes.pair}>
        <NameInput label={t.macros.name} value={value} set={set} />
        <Select
          size="xs"
          label={t.macros.digit}
          value={typeof digit === 'number' ? String(digit) : ''}
          data={[{ value: '', label: t.macros.anyDigit }, ...digits]}
          onChange={(next) => {
            set('digit', next === '' ? '' : Number(next));
          }}
        />
      </div>
      <MultiSelect
        size="xs"
        label={t.automation.kinds}
        value={chosen.length === 0 ? defaultKinds : chosen}
        data={kinds
          .filter((kind) => kind.traits.includes('staged'))
          .map((kind) => ({ value: kind.name, label: t.term(kind.many) }))}
        onChange={(next) => {
          set('kinds', [...next].sort().join() === defaultKinds.join() ? [] : next);
        }}
      />
      {detail !== undefined && (
        <ActionFields
          detail={detail}
          title={t.macros.actions}
          hint={`${t.macros.placeholders} ${t.macros.me}`}
          value={value}
          change={change}
        />
      )}
    </>
  );
}
