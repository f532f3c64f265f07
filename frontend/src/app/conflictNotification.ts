import { useEffect } from 'react';
import type { Notifications } from '@/bridge/api.gen';
import { notify } from '@/bridge/window';
import { readStoredJson, writeStoredJson } from '@/lib/storage';
import { useText } from '@/state/language';

const notifiedKey = 'notified-conflict';
const isNumber = (value: unknown): value is number => typeof value === 'number';

/** Shows a system notification when a sync conflict goes to the user, outside quiet hours. In the window, the sync status shows it. */
export function useConflictNotification(data: Pick<Notifications, 'conflict' | 'quiet'> | undefined): void {
  const messages = useText().conflicts;
  useEffect(() => {
    if (data?.conflict === undefined || data.quiet) return;
    const { at, title, escalated = false } = data.conflict;
    if (Date.parse(at) <= (readStoredJson(notifiedKey, isNumber) ?? 0)) return;
    writeStoredJson(notifiedKey, Date.parse(at));
    notify(`conflict ${at}`, escalated ? messages.escalatedNotice : messages.notice, title);
  }, [data, messages]);
}
