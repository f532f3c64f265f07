import { Checkbox, MultiSelect, Select } from '@mantine/core';
import { useLanguage, useText } from '@/state/language';
import { useAllKinds } from '@/records/kinds';
import classes from './editors.module.css';
import { Entry } from './CommitInput';
import {
  type ChangeValue,
  type Group,
  groupsOf,
  listOf,
  moved,
  replaced,
  textOf,
  textsOf,
  withValue,
} from './formValue';
import { NewItem, Order } from './OrderedList';
import { choicesCalled, freshField, isOwnType, ownTypes, withType } from './customFields';

/** Fields that an organisation adds to its records, and to which of them. */
export function FieldsForm({ value, change }: { value: Group; change: ChangeValue }) {
  const t = useText();
  const language = useLanguage();
  const kinds = useAllKinds()
    .filter((one) => one.detail?.may.create === true)
    .map((one) => ({ value: one.kind, label: one.many[language] }));
  const chosen = textsOf(value, 'kinds');
  const fields = groupsOf(value, 'fields');
  const set = (next: (all: readonly Group[]) => readonly Group[]) => {
    change((now) => ({ kinds: [], ...now, fields: next(groupsOf(now, 'fields')) }));
  };
  return (
    <>
      <MultiSelect
        size="xs"
        label={t.editors.fieldsOf}
        searchable
        data={[...kinds, ...chosen.filter((kind) => !kinds.some((one) => one.value === kind))]}
        value={chosen}
        onChange={(next) => {
          change((now) => ({ fields: [], ...now, kinds: next }));
        }}
      />
      <section className={classes.section} aria-label={t.editors.fields}>
        <h3 className={classes.title}>{t.editors.fields}</h3>
        <p className={classes.hint}>{t.editors.fieldsHint}</p>
        <ol className={classes.items}>
          {fields.map((field, i) => (
            <li key={textOf(field, 'key')} className={classes.section}>
              <OwnField
                field={field}
                kinds={kinds}
                change={(next) => {
                  set((all) => replaced(all, i, next(all[i] ?? {})));
                }}
              />
              <Order
                named={textOf(field, 'label')}
                at={i}
                of={fields.length}
                least={0}
                move={(from, to) => {
                  set((all) => moved(all, from, to));
                }}
                remove={() => {
                  set((all) => all.filter((_, at) => at !== i));
                }}
              />
            </li>
          ))}
        </ol>
        <NewItem
          label={t.editors.newField}
          add={(label) => {
            set((all) => [
              ...all,
              freshField(
                label,
                all.map((one) => textOf(one, 'key')),
              ),
            ]);
          }}
        />
      </section>
    </>
  );
}

interface OwnFieldProps {
  field: Group;
  kinds: { value: string; label: string }[];
  change: (next: (field: Group) => Group) => void;
}

function OwnField({ field, kinds, change }: OwnFieldProps) {
  const t = useText();
  const named = textOf(field, 'label');
  const type = textOf(field, 'type');
  const set = (name: string, next: unknown) => {
    change((now) => withValue(now, name, next));
  };
  return (
    <>
      <div className={classes.pair} role="group" aria-label={named}>
        <Entry
          label={`${t.levels.name}: ${named}`}
          value={named}
          commit={(text) => (text === '' ? false : void set('label', text))}
        />
        <Select
          size="xs"
          aria-label={t.editors.holds(named)}
          allowDeselect={false}
          value={type}
          data={ownTypes.map((one) => ({ value: one, label: t.editors.ownTypes[one] }))}
          onChange={(next) => {
            if (next !== null && isOwnType(next)) change((now) => withType(now, next));
          }}
        />
      </div>
      {type === 'choice' && (
        <Entry
          label={t.editors.choices}
          visible
          value={groupsOf(field, 'choices')
            .map((one) => textOf(one, 'label'))
            .join(', ')}
          commit={(text) => {
            change((now) => withValue(now, 'choices', choicesCalled(now, listOf(text))));
            return true;
          }}
        />
      )}
      {type === 'record' && (
        <Select
          size="xs"
          label={t.editors.recordOf}
          searchable
          allowDeselect={false}
          value={textOf(field, 'record')}
          data={kinds}
          onChange={(next) => {
            set('record', next ?? '');
          }}
        />
      )}
      {type === 'number' && (
        <Entry label={t.editors.unit} visible value={textOf(field, 'unit')} commit={(text) => void set('unit', text)} />
      )}
      <div className={classes.placeholders}>
        <Checkbox
          size="xs"
          label={t.editors.required}
          checked={field['required'] === true}
          onChange={(event) => {
            set('required', event.currentTarget.checked);
          }}
        />
        {(type === 'text' || type === 'number') && (
          <Checkbox
            size="xs"
            label={t.editors.unique}
            checked={field['unique'] === true}
            onChange={(event) => {
              set('unique', event.currentTarget.checked);
            }}
          />
        )}
      </div>
    </>
  );
}
