import { useEffect, useEffectEvent } from 'react';
import { composerDrafts, moveComposerDrafts } from './composerDraft';

/**
 * Takes over the messages that the user left unsent before a record was converted or moved, and then calls `onTaken`.
 * `earlierIds` names the records that one was directly before. A merged ticket is not among them, because its drafts
 * were meant for its own requester.
 */
export function useEarlierDrafts(
  id: string,
  earlierIds: (id: string) => Promise<(string | undefined)[]>,
  onTaken: () => void,
): void {
  const findEarlier = useEffectEvent(earlierIds);
  const notify = useEffectEvent(onTaken);
  useEffect(() => {
    let isShown = true;
    const visited = new Set([id]);
    const takeFromBefore = async (later: string): Promise<void> => {
      if (composerDrafts().every(({ record }) => record === id)) return;
      // The drafts stay where they are until that record can be read.
      for (const from of await findEarlier(later).catch(() => [])) {
        if (!isShown || from === undefined || visited.has(from)) continue;
        visited.add(from);
        if (moveComposerDrafts(from, id)) notify();
        void takeFromBefore(from);
      }
    };
    void takeFromBefore(id);
    return () => {
      isShown = false;
    };
  }, [id]);
}
