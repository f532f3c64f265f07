import { ActionIcon, Button } from '@mantine/core';
import { IconArrowDown, IconArrowUp, IconPlus, IconX } from '@tabler/icons-react';
import { useState } from 'react';
import { useText } from '@/state/language';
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
  fresh: string;
  edit: (at: number, name: string, value: unknown) => void;
  move: (from: number, to: number) => void;
  remove: (at: number) => void;
  add: (label: string) => void;
}

/** Edits an ordered list in a file. Texts are edited in place, and keys never change because records refer to them. */
export function OrderedList({ title, hint, items, columns, fresh, edit, move, remove, add }: OrderedListProps) {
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
              <ReorderButtons named={itemName} at={i} of={items.length} least={1} move={move} remove={remove} />
            </li>
          );
        })}
      </ol>
      <NewItem label={fresh} add={add} />
    </section>
  );
}

interface ReorderButtonsProps {
  /** The item's display name. */
  named: string;
  at: number;
  of: number;
  /** The minimum number of items that must remain. */
  least: number;
  move: (from: number, to: number) => void;
  remove: (at: number) => void;
}

/** The buttons that move an item up or down or remove it. */
export function ReorderButtons({ named, at, of, least, move, remove }: ReorderButtonsProps) {
  const t = useText();
  return (
    <span className={classes.tools}>
      <IconButton
        label={t.editors.up(named)}
        disabled={at === 0}
        Picture={IconArrowUp}
        run={() => {
          move(at, at - 1);
        }}
      />
      <IconButton
        label={t.editors.down(named)}
        disabled={at === of - 1}
        Picture={IconArrowDown}
        run={() => {
          move(at, at + 1);
        }}
      />
      <IconButton
        label={t.levels.remove(named)}
        disabled={of <= least}
        Picture={IconX}
        run={() => {
          remove(at);
        }}
      />
    </span>
  );
}

interface IconButtonProps {
  label: string;
  disabled: boolean;
  Picture: typeof IconX;
  run: () => void;
}

function IconButton({ label, disabled, Picture, run }: IconButtonProps) {
  return (
    <ActionIcon variant="subtle" color="gray" size={24} aria-label={label} disabled={disabled} onClick={run}>
      <Picture size={14} stroke={1.5} aria-hidden />
    </ActionIcon>
  );
}

/** An input that adds an item with the typed name, on Enter or with the button. */
export function NewItem({ label, add }: { label: string; add: (label: string) => void }) {
  const t = useText();
  const [typed, setTyped] = useState('');
  const [resetKey, setResetKey] = useState(0);
  return (
    <form
      className={classes.fresh}
      onSubmit={(event) => {
        event.preventDefault();
        if (typed === '') return;
        add(typed);
        setTyped('');
        setResetKey(resetKey + 1);
      }}
    >
      <CommitInput
        key={resetKey}
        label={label}
        placeholder={label}
        value={typed}
        commit={(text) => void setTyped(text)}
      />
      <Button
        type="submit"
        size="compact-xs"
        variant="default"
        leftSection={<IconPlus size={12} stroke={1.5} aria-hidden />}
      >
        {t.levels.add}
      </Button>
    </form>
  );
}
