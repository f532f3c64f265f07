import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { choicesOf, useMeta } from '@/state/metadata';
import { describeChanges } from './changeWords';
import classes from './config.module.css';

const maxListed = 5;

/** Returns the differences between two texts of a file in words. There are none while they load, or if only comments differ. */
export function useChangeWords(path: string, before: string, after: string, enabled: boolean): string[] {
  const t = useText();
  const priorities = choicesOf(useMeta(), 'incident', 'priority');
  const options = { enabled, placeholderData: keepPreviousData, staleTime: Infinity };
  const old = useQuery({ ...queries.configForm(path, before), ...options }).data;
  const next = useQuery({ ...queries.configForm(path, after), ...options }).data;
  return enabled && old !== undefined && next !== undefined
    ? describeChanges(t, path, old.value, next.value, priorities)
    : [];
}

/** Lists the first few changes of a file. */
export function ChangeList({ lines }: { lines: readonly string[] }) {
  const words = useText().configChanges;
  if (lines.length === 0) return null;
  return (
    <section className={classes.changeList} aria-label={words.title}>
      <b>{words.title}</b>
      {lines.slice(0, maxListed).map((line, i) => (
        <div key={i}>{line}</div>
      ))}
      {lines.length > maxListed && <div className="muted">{words.more({ count: lines.length - maxListed })}</div>}
    </section>
  );
}
