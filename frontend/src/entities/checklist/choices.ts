import { useCallback } from 'react';
import { hasKeys } from '@/lib/hasKeys';
import { useDraft } from '@/state/drafts';

/** What the user has decided about the setup checklist. */
export interface Choices {
  /** whether My work shows the progress; unknown until the age of the site has been looked up */
  reminder: 'unknown' | 'shown' | 'hidden';
  skipped: readonly string[];
  /** the business hours that the site started with are right */
  hoursConfirmed: boolean;
  /** so are its SLA targets */
  slaConfirmed?: boolean;
}

const initial: Choices = { reminder: 'unknown', skipped: [], hoursConfirmed: false };

function isChoices(value: unknown): value is Choices {
  return hasKeys(value, 'reminder', 'skipped');
}

/** Returns the user's choices and a function that updates them. They are stored with the drafts, which are loaded at every start anyway. */
export function useChoices(): [Choices, (part: Partial<Choices>) => void] {
  const [choices, setChoices] = useDraft('setup-checklist', initial, isChoices);
  const choose = useCallback(
    (part: Partial<Choices>) => {
      setChoices({ ...choices, ...part });
    },
    [choices, setChoices],
  );
  return [choices, choose];
}
