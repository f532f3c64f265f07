import { IconArrowDown, IconArrowUp, IconPlus, IconX } from '@tabler/icons-react';
import { useState } from 'react';
import { useText } from '@/state/language';
import { IconButton } from '@/ui/buttons';
import { Form, SubmitButton, useForm } from '@/ui/Form';
import { CommitInput } from './CommitInput';
import { type Mapping, splitList, getString, getStrings } from './formValue';
import classes from './editors.module.css';

interface Column {
  name: string;
  label: string;
  /** The value may be empty. */
  optional?: true;
  /** The value is a comma-separated list. */
  several?: true;
}

interface OrderedListProps {
  title: string;
  hint?: string;
  items: readonly Mapping[];
  columns: readonly Column[];
  /** The label of the input that adds an item. */
  addLabel: string;
  edit: (at: number, name: string, value: unknown) => void;
  move: (from: number, to: number) => void;
  remove: (at: number) => void;
  add: (label: string) => void;
}

/**
 * Edits an ordered list in a configuration file: items can be added, moved and removed, and their texts edited in place. Their keys never
 * change, because records refer to them.
 */
export function OrderedList({ title, hint, items, columns, addLabel, edit, move, remove, add }: OrderedListProps) {
  return (
    <section className={classes.section} aria-label={title}>
      <h3 className={classes.title}>{title}</h3>
      {hint !== undefined && <p className={classes.hint}>{hint}</p>}
      <ol className={classes.items}>
        {items.map((item, i) => {
          const itemName = getString(item, 'label');
          return (
            <li key={getString(item, 'key')} className={classes.item} data-columns={columns.length}>
              {columns.map(({ name, label, optional, several }) => (
                <CommitInput
                  key={name}
                  label={`${label}: ${itemName}`}
                  placeholder={label}
                  value={several === true ? getStrings(item, name).join(', ') : getString(item, name)}
                  commit={(text) => {
                    if (text === '' && optional === undefined) return false;
                    edit(i, name, several === true ? splitList(text) : text);
                    return true;
                  }}
                />
              ))}
              <ReorderButtons
                itemName={itemName}
                at={i}
                count={items.length}
                minItems={1}
                move={move}
                remove={remove}
              />
            </li>
          );
        })}
      </ol>
      <NewItem label={addLabel} add={add} />
    </section>
  );
}

interface ReorderButtonsProps {
  /** The item's display name. */
  itemName: string;
  at: number;
  count: number;
  /** The minimum number of items that must remain. */
  minItems: number;
  move: (from: number, to: number) => void;
  /** Left out if the items are fixed. */
  remove?: (at: number) => void;
}

/** The buttons that move an item up or down or remove it. */
export function ReorderButtons({ itemName, at, count, minItems, move, remove }: ReorderButtonsProps) {
  const t = useText();
  return (
    <span className={classes.tools}>
      <RowButton
        label={t.editors.up({ name: itemName })}
        disabled={at === 0}
        Icon={IconArrowUp}
        run={() => {
          move(at, at - 1);
        }}
      />
      <RowButton
        label={t.editors.down({ name: itemName })}
        disabled={at === count - 1}
        Icon={IconArrowDown}
        run={() => {
          move(at, at + 1);
        }}
      />
      {remove !== undefined && (
        <RowButton
          label={t.sla.remove({ name: itemName })}
          disabled={count <= minItems}
          Icon={IconX}
          run={() => {
            remove(at);
          }}
        />
      )}
    </span>
  );
}

interface RowButtonProps {
  label: string;
  disabled: boolean;
  Icon: typeof IconX;
  run: () => void;
}

function RowButton({ label, disabled, Icon, run }: RowButtonProps) {
  return (
    <IconButton size={24} aria-label={label} disabled={disabled} onClick={run}>
      <Icon size={14} stroke={1.5} aria-hidden />
    </IconButton>
  );
}

/** An input that adds an item with the typed name, on Enter or with the button. */
export function NewItem({ label, add }: { label: string; add: (label: string) => void }) {
  const t = useText();
  const [typed, setTyped] = useState('');
  const [resetKey, setResetKey] = useState(0);
  const form = useForm(() => {
    if (typed === '') return;
    add(typed);
    setTyped('');
    setResetKey(resetKey + 1);
  });
  return (
    <Form form={form} className={classes.fresh} data-left-open={typed !== '' || undefined}>
      <CommitInput
        key={resetKey}
        label={label}
        placeholder={label}
        value={typed}
        commit={(text) => void setTyped(text)}
      />
      <SubmitButton size="compact-xs" variant="default" leftSection={<IconPlus size={12} stroke={1.5} aria-hidden />}>
        {t.sla.add}
      </SubmitButton>
    </Form>
  );
}
