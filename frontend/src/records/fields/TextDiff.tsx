import type { DiffSegment } from '@/lib/wordDiff';
import classes from './textMerge.module.css';

/** Renders a diff with insertions and deletions highlighted. */
export function TextDiff({ segments }: { segments: readonly DiffSegment[] }) {
  return segments.map((segment, i) =>
    segment.op === '+' ? (
      <ins key={i} className={classes.added}>
        {segment.text}
      </ins>
    ) : segment.op === '-' ? (
      <del key={i} className={classes.removed}>
        {segment.text}
      </del>
    ) : (
      <span key={i}>{segment.text}</span>
    ),
  );
}
