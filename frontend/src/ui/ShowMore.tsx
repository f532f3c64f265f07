import { Button } from '@mantine/core';
import { useState } from 'react';
import { formatLocale } from '@/lib/i18n';
import { useLanguage, useText } from '@/state/language';

interface ShowMoreState<T> {
  shown: readonly T[];
  all: number;
  step: number;
  showMore: () => void;
}

/** Reveals a long list `step` items at a time, so that hundreds of items render as fast as ten. */
export function useShowMore<T>(list: readonly T[], step: number): ShowMoreState<T> {
  const [limit, setLimit] = useState(step);
  return {
    shown: list.slice(0, limit),
    all: list.length,
    step,
    showMore: () => {
      setLimit((current) => current + step);
    },
  };
}

/** Shows how many items are visible and a button to reveal more. Renders nothing once all are visible. */
export function ShowMore<T>({
  state: { shown, all, step, showMore },
  last = false,
}: {
  state: ShowMoreState<T>;
  /** hides the button because no more items can be loaded */ last?: boolean;
}) {
  const t = useText();
  const language = useLanguage();
  if (shown.length >= all) return null;
  return (
    <p className="muted" style={{ marginTop: 12 }}>
      {t.common.shownOf({
        shown: shown.length.toLocaleString(formatLocale(language)),
        total: all.toLocaleString(formatLocale(language)),
      })}{' '}
      {!last && (
        <Button size="compact-sm" variant="default" onClick={showMore}>
          {t.common.showNext({ count: Math.min(step, all - shown.length).toLocaleString(formatLocale(language)) })}
        </Button>
      )}
    </p>
  );
}
