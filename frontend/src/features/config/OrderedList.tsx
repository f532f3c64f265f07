import { ActionIcon, Button } from '@mantine/core';
import { IconArrowDown, IconArrowUp, IconPlus, IconX } from '@tabler/icons-react';
import { useState } from 'react';
import { useText } from '@/state/language';
import { Entry } from './CommitInput';
import { type Group, listOf, textOf, textsOf } from './formValue';
import classes from './editors.module.css';

interface Column {
  name: string;
  label: string;
  /** it may stay empty */
  optional?: true;
  /** several texts, with commas between them */
  several?: true;
}

interface ItemsProps {
  title: string;
  hint?: string;
  items: readonly Group[];
  columns: readonly Column[];
  /** what the field for a new one is called */
  fresh: string;
  edit: (at: number, name: string, value: unknown) => void;
  move: (from: number, to: number) => void;
  remove: (at: number) => void;
  add: (label: string) => void;
}

/** What a file lists in an order that counts: its texts are changed in place, and its keys stay, because records hold them. */
export function Items({ title, hint, items, columns, fresh, edit, move, remove, add }: ItemsProps) {
  return (
    <section className={classes.section} aria-label={title}>
      <h3 className={classes.title}>{title}</h3>
      {hint !== undefined && <p className={classes.hint}>{hint}</p>}
      <ol className={classes.items}>
        {items.map((item, i) => {
          const named = textOf(item, 'label');
          return (
            <li key={textOf(item, 'key')} className={classes.item} data-columns={columns.length}>
              {columns.map(({ name, label, optional, several }) => (
                <Entry
                  key={name}
                  label={`${label}: ${named}`}
                  placeholder={label}
                  value={several === true ? textsOf(item, name).join(', ') : textOf(item, name)}
                  commit={(text) => {
                    if (text === '' && optional === undefined) return false;
                    edit(i, name, several === true ? listOf(text) : text);
                    return true;
                  }}
                />
              ))}
              <Order named={named} at={i} of={items.length} least={1} move={move} remove={remove} />
            </li>
          );
        })}
      </ol>
      <NewItem label={fresh} add={add} />
    </section>
  );
}

interface OrderProps {
  /** what people call the item */
  named: string;
  at: number;
  of: number;
  /** how many have to stay */
  least: number;
  move: (from: number, to: number) => void;
  remove: (at: number) => void;
}

/** Moves an item up and down, or takes it out. */
export function Order({ named, at, of, least, move, remove }: OrderProps) {
  const t = useText();
  return (
    <span className={classes.tools}>
      <Tool
        label={t.editors.up(named)}
        disabled={at === 0}
        Picture={IconArrowUp}
        run={() => {
          move(at, at - 1);
        }}
      />
      <Tool
        label={t.editors.down(named)}
        disabled={at === of - 1}
        Picture={IconArrowDown}
        run={() => {
          move(at, at + 1);
        }}
      />
      <Tool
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

interface ToolProps {
  label: string;
  disabled: boolean;
  Picture: typeof IconX;
  run: () => void;
}

function Tool({ label, disabled, Picture, run }: ToolProps) {
  return (
    <ActionIcon variant="subtle" color="gray" size={24} aria-label={label} disabled={disabled} onClick={run}>
      <Picture size={14} stroke={1.5} aria-hidden />
    </ActionIcon>
  );
}

/** A name becomes a new item by Enter or by the button. */
export function NewItem({ label, add }: { label: string; add: (label: string) => void }) {
  const t = useText();
  const [typed, setTyped] = useState('');
  const [round, setRound] = useState(0);
  return (
    <form
      className={classes.fresh}
      onSubmit={(event) => {
        event.preventDefault();
        if (typed === '') return;
        add(typed);
        setTyped('');
        setRound(round + 1);
      }}
    >
      <Entry key={round} label={label} placeholder={label} value={typed} commit={(text) => void setTyped(text)} />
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
