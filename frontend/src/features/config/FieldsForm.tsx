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

/** Edits a set of custom fields and the kinds of record that get them. */
export function FieldsForm({ value, change }: { value: Group; change: ChangeValue }) {
  const t = useText();
  const language = useLanguage();
  const kinds = useAllKinds()
    .filter((item) => item.detail?.may.create === true)
    .map((item) => ({ value: item.kind, label: item.many[language] }));
  const chosen = textsOf(value, 'kinds');
  const fields = groupsOf(value, 'fields');
  const set = (next: (all: readonly Group[]) => readonly Group[]) => {
    change((current) => ({ kinds: [], ...current, fields: next(groupsOf(current, 'fields')) }));
  };
  return (
    <>
      <MultiSelect
        size="xs"
        label={t.editors.fieldsOf}
        searchable
        data={[...kinds, ...chosen.filter((kind) => !kinds.some((item) => item.value === kind))]}
        value={chosen}
        onChange={(next) => {
          change((current) => ({ fields: [], ...current, kinds: next }));
        }}
      />
      <section className={classes.section} aria-label={t.editors.fields}>
        <h3 className={classes.title}>{t.editors.fields}</h3>
        <p className={classes.hint}>{t.editors.fieldsHint}</p>
        <ol className={classes.items}>
          {fields.map((field, i) => (
            <li key={textOf(field, 'key')} className={classes.section}>
              <CustomFieldEditor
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
                all.map((item) => textOf(item, 'key')),
              ),
            ]);
          }}
        />
      </section>
    </>
  );
}

interface CustomFieldEditorProps {
  field: Group;
  kinds: { value: string; label: string }[];
  change: (next: (field: Group) => Group) => void;
}

function CustomFieldEditor({ field, kinds, change }: CustomFieldEditorProps) {
  const t = useText();
  const fieldName = textOf(field, 'label');
  const type = textOf(field, 'type');
  const set = (name: string, next: unknown) => {
    change((current) => withValue(current, name, next));
  };
  return (
    <>
      <div className={classes.pair} role="group" aria-label={fieldName}>
        <Entry
          label={`${t.levels.name}: ${fieldName}`}
          value={fieldName}
          commit={(text) => (text === '' ? false : void set('label', text))}
        />
        <Select
          size="xs"
          aria-label={t.editors.holds(fieldName)}
          allowDeselect={false}
          value={type}
          data={ownTypes.map((item) => ({ value: item, label: t.editors.ownTypes[item] }))}
          onChange={(next) => {
            if (next !== null && isOwnType(next)) change((current) => withType(current, next));
          }}
        />
      </div>
      {type === 'choice' && (
        <Entry
          label={t.editors.choices}
          visible
          value={groupsOf(field, 'choices')
            .map((item) => textOf(item, 'label'))
            .join(', ')}
          commit={(text) => {
            change((current) => withValue(current, 'choices', choicesCalled(current, listOf(text))));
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
