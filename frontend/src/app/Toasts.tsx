import { CloseButton, Portal, UnstyledButton } from '@mantine/core';
import { IconAlertTriangle, IconCircleCheck, IconInfoCircle } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { type Catalogue, errorMessage } from '@/lib/i18n';
import { type Remedy, remedyOf } from '@/lib/i18n/faults';
import { useStore } from '@/lib/store';
import { useText } from '@/state/language';
import { dismissToast, type Toast, toasts } from '@/state/toasts';
import { numberOf } from '@/records/links';
import classes from './toasts.module.css';
import { placeholderIn } from '@/bridge/http';

const icons = { bad: IconAlertTriangle, good: IconCircleCheck, idle: IconInfoCircle };

/** Shows the toasts. Errors stay until they are closed or the user leaves the page. */
export function Toasts({ navigate }: { navigate: (path: string) => void }) {
  const shown = useStore(toasts);
  return (
    <Portal>
      <div className={classes.stack} aria-live="polite">
        {shown.map((entry) => (
          <ToastMessage key={entry.id} entry={entry} navigate={navigate} />
        ))}
      </div>
    </Portal>
  );
}

const remedyPaths: Partial<Record<Remedy, string>> = {
  sync: '/sync',
  waiting: '/sync?tab=waiting',
  nodes: '/administration/system?tab=members',
  invites: '/administration/system?tab=invites',
  devices: '/administration/system?tab=devices',
  decisions: '/sync?tab=decisions',
  backup: '/administration/system?tab=backups',
  backupSchedule: '/administration/system?tab=backups',
  key: '/administration/system?tab=backups',
  check: '/settings',
};

/**
 * Returns the default button of an error toast: a link to where it can be fixed, a copy button, or an acknowledgement. Retrying needs no
 * button, because the input is still on the screen.
 */
function remedyAction(t: Catalogue, entry: Toast, go: (path: string) => void): Toast['action'] {
  const remedy = remedyOf(entry.code ?? '');
  const place = remedyPaths[remedy];
  if (place !== undefined)
    return {
      label: t.errorActions[remedy],
      run: () => {
        go(place);
      },
    };
  if (remedy === 'copy')
    return {
      label: t.errorActions.copy,
      run: () => void navigator.clipboard.writeText(`${entry.message} (${entry.code ?? ''})`).catch(() => undefined),
    };
  return { label: t.errorActions.understood, run: () => {} };
}

/** One toast with its message, error code and action buttons. An error without an action gets the remedy for its code. */
function ToastMessage({ entry, navigate }: { entry: Toast; navigate: (path: string) => void }) {
  const t = useText();
  const ToneIcon = icons[entry.tone];
  const fallback = entry.code === 'unreachable' ? t.errors.unreachable : t.errors.unknown;
  const action =
    entry.action ?? (entry.tone === 'bad' && entry.code !== undefined ? remedyAction(t, entry, navigate) : undefined);
  return (
    <div className={classes.toast} data-tone={entry.tone} role={entry.tone === 'bad' ? 'alert' : 'status'}>
      <ToneIcon size={18} stroke={1.5} aria-hidden />
      <div className={classes.text}>
        <div>
          {entry.message === '' ? (
            fallback
          ) : entry.ticket === undefined ? (
            errorMessage(t, entry.code ?? '', entry.message)
          ) : (
            <TicketMessage ticket={entry.ticket} initialText={entry.message} />
          )}
        </div>
        {entry.code !== undefined && entry.code !== '' && (
          <div className={classes.code}>{t.errors.code({ code: entry.code })}</div>
        )}
      </div>
      {[action, entry.secondaryAction].map(
        (button) =>
          button !== undefined && (
            <UnstyledButton
              key={button.label}
              className={classes.action ?? ''}
              onClick={() => {
                dismissToast(entry.id);
                button.run();
              }}
            >
              {button.label}
            </UnstyledButton>
          ),
      )}
      <CloseButton
        size="sm"
        aria-label={t.common.close}
        onClick={() => {
          dismissToast(entry.id);
        }}
      />
    </div>
  );
}

/** A message about a ticket that updates when the provisional number is replaced by the committed one, often while the toast is showing. */
function TicketMessage({ ticket, initialText }: { ticket: NonNullable<Toast['ticket']>; initialText: string }) {
  const { data, error } = useQuery(queries.ticket(ticket.id));
  const record = placeholderIn(error) ?? data;
  return record === undefined ? initialText : ticket.format(numberOf(record));
}
