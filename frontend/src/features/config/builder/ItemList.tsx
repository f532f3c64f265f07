import { UnstyledButton } from '@mantine/core';
import { IconChevronDown, IconChevronRight } from '@tabler/icons-react';
import { type ReactNode, useState } from 'react';
import { useText } from '@/state/language';
import { toast } from '@/state/toasts';
import shared from '../editors.module.css';
import { type Mapping, moveItem } from '../formValue';
import { NewItem, ReorderButtons } from '../OrderedList';
import classes from './builder.module.css';
import { labelOf, misplaced } from './formEdits';

interface ItemListProps {
  title: string;
  hint: string;
  items: readonly Mapping[];
  /** The label of the input that adds an item. */
  addLabel: string;
  /** Describes an item in a few words beside its name. */
  summary: (item: Mapping) => string[];
  /** Returns the keys of the items that must stay above an item. */
  dependencies?: (item: Mapping) => string[];
  add: (label: string) => void;
  move: (from: number, to: number) => void;
  remove: (item: Mapping, at: number) => void;
  /** Renders the settings of the open item. */
  children: (item: Mapping, at: number) => ReactNode;
  footer?: ReactNode;
}

/** An ordered list of questions, approver groups or tasks, of which one at a time is open for editing. A new item opens at once. */
export function ItemList({
  title,
  hint,
  items,
  addLabel,
  summary,
  dependencies,
  children,
  footer,
  ...edits
}: ItemListProps) {
  const t = useText();
  const [openAt, setOpenAt] = useState<number | null>(null);
  const move = (from: number, to: number) => {
    const conflict = dependencies === undefined ? undefined : misplaced(moveItem(items, from, to), dependencies);
    if (conflict !== undefined) {
      const names = { item: labelOf(conflict.item), needs: labelOf(conflict.needs) };
      toast({ tone: 'idle', message: t.formBuilder.mustStayBelow(names) });
      return;
    }
    setOpenAt(null);
    edits.move(from, to);
  };
  return (
    <section className={shared.section} aria-label={title}>
      <h3 className={shared.title}>{title}</h3>
      <p className={shared.hint}>{hint}</p>
      <ol className={classes.items}>
        {items.map((item, i) => {
          const isOpen = i === openAt;
          const Chevron = isOpen ? IconChevronDown : IconChevronRight;
          return (
            <li key={typeof item['key'] === 'string' ? item['key'] : i}>
              <div className={classes.head}>
                <UnstyledButton
                  className={classes.toggle}
                  aria-expanded={isOpen}
                  onClick={() => {
                    setOpenAt(isOpen ? null : i);
                  }}
                >
                  <Chevron size={14} stroke={1.5} aria-hidden />
                  <b>{labelOf(item)}</b>{' '}
                  <span className="muted">
                    {summary(item)
                      .filter((part) => part !== '')
                      .join(' · ')}
                  </span>
                </UnstyledButton>
                <ReorderButtons
                  itemName={labelOf(item)}
                  at={i}
                  count={items.length}
                  minItems={0}
                  move={move}
                  remove={() => {
                    setOpenAt(null);
                    edits.remove(item, i);
                  }}
                />
              </div>
              {isOpen && (
                <div className={classes.settings} role="group" aria-label={labelOf(item)}>
                  {children(item, i)}
                </div>
              )}
            </li>
          );
        })}
      </ol>
      <NewItem
        label={addLabel}
        add={(label) => {
          setOpenAt(items.length);
          edits.add(label);
        }}
      />
      {footer}
    </section>
  );
}
