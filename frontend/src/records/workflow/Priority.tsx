import { Group } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import type { PriorityView, RecordView } from '@/bridge/api.gen';
import type { RecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { useShortcuts } from '@/state/shortcuts';
import { OverrideForm } from '../fields/OverrideForm';
import { PriorityBadge } from '@/ui/badges';
import { TextButton } from '@/ui/buttons';
import classes from './status.module.css';

interface PriorityProps {
  record: RecordView;
  edits: RecordEdits;
}

/**
 * Shows a record's priority and the reason for it, whether derived from impact and urgency or overridden. With `mayOverride`, the user can
 * override it with a reason or remove the override.
 */
export function Priority({
  record,
  priority,
  mayOverride,
  edits,
}: PriorityProps & {
  priority: PriorityView;
  /** the user may override the priority and the record is not closed */
  mayOverride: boolean;
}) {
  const t = useText();
  const [open, { open: show, close }] = useDisclosure();
  const priorityField = record.fields.find((field) => field.name === 'priority');
  const reason = record.fields.find((field) => field.name === 'priority_reason');
  const changeable = mayOverride && priorityField !== undefined && reason !== undefined;
  useShortcuts(
    changeable
      ? [
          {
            keys: '',
            label: t.ticket.priorityOverride,
            group: 'ticket',
            run: show,
          },
        ]
      : [],
  );
  const removeOverride = () => {
    if (reason !== undefined)
      void edits.save('override', [{ op: 'set', field: reason.name, value: '', seen: reason.seen }]);
  };
  return (
    <div className={classes.priority}>
      {priority.key === '' ? (
        <span className="faint">{`${t.fields.priority}: ${t.common.noValue}`}</span>
      ) : (
        <PriorityBadge priority={priority.key} label={`${t.fields.priority}: ${t.term(priority.label)}`} />
      )}
      <span className={classes.reason}>
        {priority.overridden
          ? `${t.ticket.priorityChosen} ${priority.reason}`
          : priority.reason === ''
            ? t.ticket.priorityWhy
            : priority.reason}
      </span>
      {changeable && (
        <Group gap={8} ml={-8}>
          <TextButton neutral onClick={show}>
            {t.ticket.priorityOverride}
          </TextButton>
          {priority.overridden && (
            <TextButton neutral onClick={removeOverride}>
              {t.ticket.priorityReset}
            </TextButton>
          )}
        </Group>
      )}
      {open && priorityField !== undefined && reason !== undefined && (
        <OverrideForm
          title={t.ticket.priorityOverride}
          action="override"
          record={record}
          edits={edits}
          shown={priorityField}
          reason={reason}
          close={close}
        />
      )}
    </div>
  );
}
