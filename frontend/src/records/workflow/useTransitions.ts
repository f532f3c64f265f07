import { useQueryClient } from '@tanstack/react-query';
import { useRef, useState } from 'react';
import { keys } from '@/bridge/keys';

interface Steps {
  /** a step is on its way, and what is offered next is not known yet */
  busy: boolean;
  /** Takes a step, unless another one is on its way. */
  take: (step: () => Promise<unknown>) => void;
}

/** One step of a record at a time: until the next ones are known, the buttons still offer the last ones. */
export function useSteps(id: string): Steps {
  const client = useQueryClient();
  const under = useRef(false);
  const [busy, setBusy] = useState(false);
  const run = async (step: () => Promise<unknown>) => {
    under.current = true;
    setBusy(true);
    try {
      await step();
      await client.invalidateQueries({ queryKey: keys.record(id) }, { cancelRefetch: false });
    } finally {
      under.current = false;
      setBusy(false);
    }
  };
  return {
    busy,
    take: (step) => {
      if (!under.current) void run(step);
    },
  };
}

/** Whether a click is the second one of a double click, which may meet a button that has just come there. */
export function isRepeated(click: { detail: number }): boolean {
  return click.detail > 1;
}
