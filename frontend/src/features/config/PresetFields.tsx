import { ActionIcon, Select } from '@mantine/core';
import { IconX } from '@tabler/icons-react';
import { useState } from 'react';
import type { FieldMeta, KindDetail } from '@/bridge/api.gen';
import { fieldLabel } from '@/lib/i18n';
import { useText } from '@/state/language';
import { type Group, textOf, withValue } from './formValue';
import { Entry } from './CommitInput';
import classes from './sla.module.css';

/** The fields that a rule can look at or fill in. */
const usable = (detail: KindDetail, filled: boolean): FieldMeta[] =>
  detail.fields.filter(
    (field) =>
      !['list', 'number', 'counter'].includes(field.rule) &&
      !['entry', 'instant', 'link'].includes(field.type) &&
      (!filled || (!field.readOnly && field.rule !== 'state' && field.rule !== 'set') || field.name === 'priority'),
  );

/** A menu by which a field joins a list; it is empty again at once. */
export function AddField({
  detail,
  filled,
  taken,
  add,
}: {
  detail: KindDetail;
  filled: boolean;
  taken: string[];
  add: (name: string) => void;
}) {
  const t = useText();
  return (
    <Select
      size="xs"
      className={classes.addField}
      aria-label={t.automation.addField}
      placeholder={t.automation.addField}
      searchable
      value={null}
      data={usable(detail, filled)
        .filter((field) => !taken.includes(field.name))
        .map((field) => ({ value: field.name, label: fieldLabel(t, field.name, field.label) }))}
      onChange={(name) => {
        if (name !== null) add(name);
      }}
    />
  );
}

export function Remove({ what, onClick }: { what: string; onClick: () => void }) {
  const t = useText();
  return (
    <ActionIcon size={24} aria-label={t.levels.remove(what)} onClick={onClick}>
      <IconX size={14} stroke={1.5} aria-hidden />
    </ActionIcon>
  );
}

interface FilledFieldsProps {
  detail: KindDetail;
  fields: Group;
  change: (next: (fields: Group) => Group) => void;
}

/** What a file fills in, field by field. */
export function FilledFields({ detail, fields, change }: FilledFieldsProps) {
  const t = useText();
  // A field without a value is not in the file yet.
  const [begun, setBegun] = useState<string[]>([]);
  const names = [...new Set([...Object.keys(fields), ...begun])];
  const end = (field: string) => {
    setBegun((all) => all.filter((one) => one !== field));
  };
  const fill = (field: string, next: string) => {
    if (next !== '') end(field);
    change((now) => withValue(now, field, next));
  };
  return (
    <>
      {names.map((field) => {
        const definition = detail.fields.find((one) => one.name === field);
        const label = fieldLabel(t, field, definition?.label ?? field);
        const choices = definition?.choices ?? [];
        return (
          <div key={field} className={classes.condition}>
            <span>{label}</span>
            {choices.length > 0 ? (
              <Select
                size="xs"
                aria-label={label}
                placeholder={t.automation.choose}
                value={textOf(fields, field) === '' ? null : textOf(fields, field)}
                data={choices.map((one) => ({ value: one.key, label: t.common.word(one.label) }))}
                onChange={(next) => {
                  fill(field, next ?? '');
                }}
              />
            ) : (
              <Entry label={label} value={textOf(fields, field)} commit={(text) => void fill(field, text)} />
            )}
            <Remove
              what={label}
              onClick={() => {
                end(field);
                fill(field, '');
              }}
            />
          </div>
        );
      })}
      <AddField
        detail={detail}
        filled
        taken={names}
        add={(field) => {
          setBegun((all) => [...all, field]);
        }}
      />
    </>
  );
}
