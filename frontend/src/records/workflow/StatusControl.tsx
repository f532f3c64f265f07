import { Button, Menu } from '@mantine/core';
import { IconChevronDown } from '@tabler/icons-react';
import { useLayoutEffect, useRef } from 'react';
import type { RecordView, Transition } from '@/bridge/api.gen';
import type { RecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { useShortcuts } from '@/state/shortcuts';
import { StatusBadge } from '@/ui/badges';
import { isRepeatedClick } from '@/lib/clicks';
import { DropdownMenu } from '@/ui/dropdowns';
import { useStatusChange } from './useStatusChange';

interface StatusControlProps {
  record: RecordView;
  status: { key: string; label: string; phase: string };
  /** the transitions from the current status */
  next: readonly Transition[];
  edits: RecordEdits;
  open: boolean;
  setOpen: (open: boolean) => void;
  /** adds a button for the transition that resolves the record */
  offersResolving?: boolean;
}

/**
 * A status button whose menu performs the workflow's transitions; those that are not allowed are disabled and show the reason. A transition
 * that needs input opens a form. The shortcut d runs the transition that resolves the record.
 */
export function StatusControl({
  record,
  status,
  next: available,
  edits,
  open,
  setOpen,
  offersResolving = false,
}: StatusControlProps) {
  const t = useText();
  const { move, busy, form } = useStatusChange(record, status.key, available, edits);
  const button = useRef<HTMLButtonElement>(null);
  // A shortcut can open the menu while its button is scrolled out of view, which would hide the menu too.
  useLayoutEffect(() => {
    if (open) button.current?.scrollIntoView({ block: 'nearest' });
  }, [open]);
  const usable = busy ? [] : available.filter((next) => next.allowed);
  const resolving = available.find((next) => next.allowed && next.phase === 'resolved');
  useShortcuts(
    usable.map((next) => ({
      keys: next === resolving ? 'd' : '',
      label: t.term(next.label),
      group: 'ticket',
      run: () => {
        move(next);
      },
    })),
  );
  return (
    <>
      <DropdownMenu
        opened={open}
        onChange={setOpen}
        width="target"
        position="bottom-start"
        button={
          <Button
            ref={button}
            variant="default"
            fullWidth
            justify="space-between"
            size="sm"
            rightSection={<IconChevronDown size={16} stroke={1.5} aria-hidden />}
            aria-label={`${t.ticket.changeStatus}: ${t.term(status.label)}`}
          >
            <StatusBadge status={status.key} label={status.label} phase={status.phase} />
          </Button>
        }
      >
        <Menu.Dropdown>
          {available.length === 0 && <Menu.Item>{t.phoneJobs.noTransitions}</Menu.Item>}
          {available.map((next) => (
            <Menu.Item
              key={next.to}
              disabled={!next.allowed || busy}
              onClick={(click) => {
                if (!isRepeatedClick(click)) move(next);
              }}
            >
              {t.term(next.label)}
              {!next.allowed && (
                <div className="faintPrint">{next.reason === undefined ? t.ticket.notAllowed : next.reason}</div>
              )}
            </Menu.Item>
          ))}
        </Menu.Dropdown>
      </DropdownMenu>
      {offersResolving && resolving !== undefined && (
        <Button
          size="sm"
          flex="none"
          maw="50%"
          onClick={(click) => {
            if (!busy && !isRepeatedClick(click)) move(resolving);
          }}
        >
          {t.term(resolving.label)}
        </Button>
      )}
      {form}
    </>
  );
}
