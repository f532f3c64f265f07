import { useQueryClient } from '@tanstack/react-query';
import { useRef, useState } from 'react';
import { keys } from '@/bridge/keys';

interface TransitionRunner {
  /** a transition is in progress, so the next transitions are not known yet */
  busy: boolean;
  /** Runs a transition unless another one is in progress. */
  run: (step: () => Promise<unknown>) => void;
}

/**
 * Returns `run`, which performs a workflow transition and refetches the record, and a `busy` flag. Calls made while busy are ignored,
 * because the status buttons are stale until the refetch ends.
 */
export function useTransitions(id: string): TransitionRunner {
  const client = useQueryClient();
  const inFlight = useRef(false);
  const [busy, setBusy] = useState(false);
  const run = async (step: () => Promise<unknown>) => {
    inFlight.current = true;
    setBusy(true);
    try {
      await step();
      await client.invalidateQueries({ queryKey: keys.record(id) }, { cancelRefetch: false });
    } finally {
      inFlight.current = false;
      setBusy(false);
    }
  };
  return {
    busy,
    run: (step) => {
      if (!inFlight.current) void run(step);
    },
  };
}
