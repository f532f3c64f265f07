import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useEffectEvent } from 'react';
import type { TicketView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { composerDrafts, moveComposerDrafts } from '@/records/conversation/composerDraft';

/** Returns the records that a ticket was before its conversions and its last move. */
const earlierIds = ({ convertedFrom, movedFrom }: TicketView): string[] =>
  [...(convertedFrom ?? []), movedFrom?.ticket].flatMap((earlier) => earlier?.id ?? []);

/**
 * Takes over the messages that the user left unsent before the ticket was converted or moved, and then calls `onTaken`.
 * Those of a merged ticket stay there, because they were meant for its requester.
 */
export function useEarlierDrafts(ticket: TicketView, onTaken: () => void): void {
  const client = useQueryClient();
  const { id } = ticket;
  const earlier = earlierIds(ticket).join(' ');
  const notify = useEffectEvent(onTaken);
  useEffect(() => {
    let isShown = true;
    const visited = new Set([id, '']);
    const takeFrom = (from: string) => {
      if (!isShown || visited.has(from)) return;
      visited.add(from);
      if (moveComposerDrafts(from, id)) notify();
      if (composerDrafts().every(({ record }) => record === id)) return;
      client.fetchQuery(queries.ticket(from)).then(
        (former) => {
          for (const next of earlierIds(former)) takeFrom(next);
        },
        () => undefined, // The drafts stay where they are until that record can be read.
      );
    };
    for (const from of earlier.split(' ')) takeFrom(from);
    return () => {
      isShown = false;
    };
  }, [client, id, earlier]);
}
