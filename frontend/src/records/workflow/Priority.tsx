import { Button, Group } from '@mantine/core';
import { useState } from 'react';
import type { PriorityView, RecordView } from '@/bridge/api.gen';
import type { RecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { useShortcuts } from '@/state/shortcuts';
import { ReasonedForm } from '../fields/OverrideForm';
import { PriorityMark } from '@/ui/badges';
import classes from './status.module.css';

interface PriorityProps {
  record: RecordView;
  edits: RecordEdits;
}

/** The priority that follows from impact and urgency, and the way to choose another one with a reason. */
export function Priority({
  record,
  priority,
  may,
  edits,
}: PriorityProps & {
  priority: PriorityView;
  /** this person may choose another one, and the record is not closed */
  may: boolean;
}) {
  const t = useText();
  const [open, setOpen] = useState(false);
  const shown = record.fields.find((field) => field.name === 'priority');
  const reason = record.fields.find((field) => field.name === 'priority_reason');
  const changeable = may && shown !== undefined && reason !== undefined;
  useShortcuts(
    changeable
      ? [
          {
            keys: '',
            label: t.ticket.priorityChoose,
            group: 'ticket',
            run: () => {
              setOpen(true);
            },
          },
        ]
      : [],
  );
  const giveUp = () => {
    if (reason !== undefined)
      void edits.save('override', [{ op: 'set', field: reason.name, value: '', seen: reason.seen }]);
  };
  return (
    <div className={classes.priority}>
      {priority.key === '' ? (
        <span className="faint">{`${t.fields.priority}: ${t.common.noValue}`}</span>
      ) : (
        <PriorityMark priority={priority.key} label={`${t.fields.priority}: ${t.common.word(priority.label)}`} />
      )}
      <span className={classes.reason}>
        {priority.overridden
          ? `${t.ticket.priorityChosen} ${priority.reason}`
          : priority.reason === ''
            ? t.ticket.priorityWhy
            : t.errors.said('', priority.reason)}
      </span>
      {changeable && (
        <Group gap={8} ml={-8}>
          <Button
            variant="subtle"
            color="gray"
            size="compact-xs"
            onClick={() => {
              setOpen(true);
            }}
          >
            {t.ticket.priorityChoose}
          </Button>
          {priority.overridden && (
            <Button variant="subtle" color="gray" size="compact-xs" onClick={giveUp}>
              {t.ticket.priorityGiveUp}
            </Button>
          )}
        </Group>
      )}
      {open && shown !== undefined && reason !== undefined && (
        <ReasonedForm
          title={t.ticket.priorityChoose}
          action="override"
          record={record}
          edits={edits}
          shown={shown}
          reason={reason}
          close={() => {
            setOpen(false);
          }}
        />
      )}
    </div>
  );
}
