import { useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import type { ClockNotice } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { notify } from '@/bridge/window';
import { readStoredJson, writeStoredJson } from '@/lib/storage';
import { useText } from '@/state/language';
import { toast } from '@/state/toasts';
import { connectionQueries } from '@/bridge/connections';

const toldKey = 'told-clocks';
const toldMax = 500;
/** What is older stands in My work; nobody is called for it any more. */
const newsMs = 60 * 60_000;

const isList = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every((one) => typeof one === 'string');

/** Those that nobody was told of on this computer, in whichever tab; from now on they count as told. */
export function untold<T extends Pick<ClockNotice, 'id' | 'at'>>(
  notices: readonly T[],
  now: number,
  withinMs = newsMs,
): T[] {
  const told = readStoredJson(toldKey, isList) ?? [];
  const fresh = notices.filter(({ id, at }) => !told.includes(id) && now - new Date(at).getTime() < withinMs);
  if (fresh.length > 0) writeStoredJson(toldKey, [...told, ...fresh.map(({ id }) => id)].slice(-toldMax));
  return fresh;
}

/** Tells the person once, wherever they are, when the clock of a ticket of theirs comes to a step. My work keeps showing it. */
export function useClockNotices(): void {
  const t = useText();
  const notices = useQuery(queries.slaNotifications()).data;
  const { data: wanted, isPending } = useQuery(connectionQueries.notifications());
  useEffect(() => {
    if (isPending || wanted?.quiet === true) return;
    const off = wanted?.wishes.off ?? [];
    const [first, ...others] = untold(notices ?? [], Date.now());
    if (first === undefined) return;
    const { record } = first;
    const [title, body] =
      others.length === 0
        ? [
            `${record.number ?? ''} ${record.title}`.trim(),
            t.levels.step(first.party ?? t.common.word(first.label), first.step ?? ''),
          ]
        : [t.levels.ticketsRunOut(others.length + 1), record.title];
    if (!off.includes('window:clock')) toast({ tone: 'idle', sentence: `${title}: ${body}` });
    if (!off.includes('system:clock')) notify(first.id, title, body);
  }, [notices, t, wanted, isPending]);
}
