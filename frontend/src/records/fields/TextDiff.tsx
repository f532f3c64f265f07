import type { DiffSegment } from '@/lib/wordDiff';
import classes from './textMerge.module.css';

/** Renders a diff with insertions and deletions highlighted. */
export function TextDiff({ pieces }: { pieces: readonly DiffSegment[] }) {
  return pieces.map((piece, i) =>
    piece.op === '+' ? (
      <ins key={i} className={classes.added}>
        {piece.text}
      </ins>
    ) : piece.op === '-' ? (
      <del key={i} className={classes.removed}>
        {piece.text}
      </del>
    ) : (
      <span key={i}>{piece.text}</span>
    ),
  );
}
