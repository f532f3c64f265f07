import { Select, TagsInput, Textarea } from '@mantine/core';
import { useState } from 'react';
import type { KindDetail } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { FilledFields } from './PresetFields';
import { type ChangeValue, type Group, groupOf, textOf, textsOf, withValue } from './formValue';
import classes from './sla.module.css';

interface ActionFieldsProps {
  detail: KindDetail;
  title: string;
  hint: string;
  value: Group;
  change: ChangeValue;
}

/** What a rule or a macro does: the part "then" of its file. */
export function ActionFields({ detail, title, hint, value, change }: ActionFieldsProps) {
  const t = useText();
  const then = groupOf(value, 'then');
  const put = (name: string, next: unknown) => {
    change((now) => withValue(now, 'then', withValue(groupOf(now, 'then'), name, next)));
  };
  return (
    <section className={classes.section} aria-label={title}>
      <h3 className={classes.title}>{title}</h3>
      <div className={classes.pair}>
        <Select
          size="xs"
          label={t.automation.status}
          value={textOf(then, 'status')}
          allowDeselect={false}
          data={[
            { value: '', label: t.automation.stays },
            ...detail.states.map((one) => ({ value: one.key, label: t.common.word(one.label) })),
          ]}
          onChange={(next) => {
            put('status', next ?? '');
          }}
        />
        <TagsInput
          size="xs"
          label={t.fields.tags}
          value={textsOf(then, 'tags')}
          onChange={(next) => {
            put('tags', next);
          }}
        />
      </div>
      <FilledFields
        detail={detail}
        fields={groupOf(then, 'fields')}
        change={(next) => {
          change((now) => {
            const action = groupOf(now, 'then');
            return withValue(now, 'then', withValue(action, 'fields', next(groupOf(action, 'fields'))));
          });
        }}
      />
      <Words
        label={t.automation.reply}
        value={textOf(then, 'reply')}
        commit={(text) => {
          put('reply', text);
        }}
      />
      <Words
        label={t.automation.note}
        value={textOf(then, 'note')}
        commit={(text) => {
          put('note', text);
        }}
      />
      <p className={classes.hint}>{hint}</p>
    </section>
  );
}

/** A longer text that counts when the field is left. */
function Words({ label, value, commit }: { label: string; value: string; commit: (text: string) => void }) {
  const [typed, setTyped] = useState<string | null>(null);
  return (
    <Textarea
      size="xs"
      label={label}
      autosize
      minRows={2}
      maxRows={8}
      value={typed ?? value}
      onChange={(event) => {
        setTyped(event.currentTarget.value);
      }}
      onBlur={() => {
        const text = (typed ?? value).trim();
        if (text !== value.trim()) commit(text === '' ? '' : `${text}\n`);
        setTyped(null);
      }}
    />
  );
}
