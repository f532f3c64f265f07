import { Button, Menu } from '@mantine/core';
import { IconChevronDown } from '@tabler/icons-react';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { TicketView, Transition } from '@/bridge/api.gen';
import { needsTransitionForm, TransitionForm } from '@/records/workflow/TransitionForm';
import { type RecordEdits, saveWithMessage, type SendWithTransition } from '@/state/edits';
import { useText } from '@/state/language';
import { trackEdit } from '@/state/undo';
import { DropdownMenu } from '@/ui/dropdowns';

interface SendAndSetStatusProps {
  ticket: TicketView;
  label: string;
  send: SendWithTransition;
  /** the text of the reply, which is suggested as the resolution; empty for an internal note, which the requester must not see */
  reply: string;
  disabled: boolean;
}

/**
 * A menu that sends the composer's entry and changes the ticket's status. If the status requires fields, nothing is sent until their
 * form is submitted. Both are one edit, so a reply waits if its status ends in a sync conflict. Undo reverts both.
 */
export function SendAndSetStatus({ ticket, label, send, reply, disabled }: SendAndSetStatusProps) {
  const t = useText();
  const [chosen, setChosen] = useState<Transition | null>(null);
  const client = useQueryClient();
  const save: RecordEdits['save'] = (_action, changes, options) =>
    trackEdit(saveWithMessage(client, ticket.id, send, changes, options));
  const choose = (next: Transition) => {
    if (needsTransitionForm(next)) setChosen(next);
    else void save('transition', [{ op: 'transition', to: next.to, from: ticket.status.key, with: {} }]);
  };
  const allowed = ticket.next.filter((next) => next.allowed);
  const button = (
    <Button variant="default" disabled={disabled} rightSection={<IconChevronDown size={14} stroke={1.5} aria-hidden />}>
      {label}
    </Button>
  );
  return (
    <>
      {allowed.length > 0 && (
        <DropdownMenu position="top-start" button={button}>
          <Menu.Dropdown>
            {allowed.map((next) => (
              <Menu.Item
                key={next.to}
                onClick={() => {
                  choose(next);
                }}
              >
                {t.term(next.label)}
              </Menu.Item>
            ))}
          </Menu.Dropdown>
        </DropdownMenu>
      )}
      {chosen !== null && (
        <TransitionForm
          record={ticket}
          from={ticket.status.key}
          next={chosen}
          edits={{ save }}
          reply={reply}
          close={() => {
            setChosen(null);
          }}
        />
      )}
    </>
  );
}
