import { Button } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { unescapeMarkdown } from '@/lib/literalText';
import { diffWords, mergeWords, type DiffSegment } from '@/lib/wordDiff';
import { useText } from '@/state/language';
import { LiteralTextarea } from '@/ui/LiteralTextarea';
import { RelativeTime } from '@/ui/RelativeTime';
import type { ConflictSide } from './ConflictCard';
import { enteredBy, enteredOn } from './enteredOn';
import { TextDiff } from './TextDiff';
import classes from './textMerge.module.css';

interface TextMergeProps {
  label: string;
  current: ConflictSide;
  others: ConflictSide[];
  resolve: (text: string) => void;
}

const textOf = (side: ConflictSide): string => (typeof side.value === 'string' ? side.value : '');
const shownOf = (side: ConflictSide): string => unescapeMarkdown(textOf(side));

/**
 * Shows conflicting versions of a long text as diffs against their base, or against the current text if there is no base. The user resolves
 * the conflict by choosing one version or by accepting an editable automatic merge.
 */
export function TextMerge({ label, current, others, resolve }: TextMergeProps) {
  const t = useText();
  const base = others.find((side) => side.base !== undefined)?.base ?? current.base;
  const merged = others.reduce(
    (sum, side) => {
      const next = mergeWords(base ?? '', sum.text, textOf(side));
      return { text: next.text, clashes: sum.clashes + next.conflicts };
    },
    { text: textOf(current), clashes: 0 },
  );
  const isEmptied =
    base !== undefined && base !== '' && [current, ...others].some((side) => textOf(side).trim() === '');
  const overlap = merged.clashes === 0 ? t.textMerge.noOverlap : t.textMerge.overlaps({ count: merged.clashes });
  const [text, setText] = useInputState<string | null>(null);
  return (
    <>
      <div className={classes.columns}>
        {base !== undefined && (
          <div className={classes.column}>
            <div className={classes.head}>{t.textMerge.original}</div>
            <div className={classes.text}>{base === '' ? t.ticket.emptyValue : unescapeMarkdown(base)}</div>
          </div>
        )}
        {[current, ...others].map((side, i) => (
          <Version
            key={side.key}
            side={side}
            current={i === 0}
            segments={
              base === undefined
                ? i === 0
                  ? [{ op: ' ', text: shownOf(side) }]
                  : diffWords(shownOf(current), shownOf(side))
                : diffWords(unescapeMarkdown(base), shownOf(side))
            }
            choose={() => {
              resolve(textOf(side));
            }}
          />
        ))}
      </div>
      <div className="muted">
        <ins className={classes.added}>{t.textMerge.added}</ins> ·{' '}
        <del className={classes.removed}>{t.textMerge.removed}</del>
      </div>
      <LiteralTextarea
        label={t.textMerge.merged({ label })}
        description={isEmptied ? t.textMerge.emptied : overlap}
        value={text ?? merged.text}
        autosize
        minRows={3}
        maxRows={14}
        onChange={setText}
      />
      <Button
        size="compact-xs"
        className={classes.foot ?? ''}
        onClick={() => {
          resolve(text ?? merged.text);
        }}
      >
        {t.textMerge.use}
      </Button>
    </>
  );
}

/** Shows one side of a text conflict as a diff, with its author and a button that chooses it. */
function Version({
  side,
  current,
  segments,
  choose,
}: {
  side: ConflictSide;
  current: boolean;
  segments: DiffSegment[];
  choose: () => void;
}) {
  const t = useText();
  return (
    <div className={classes.column}>
      <div className={classes.head}>
        <b>{current ? t.ticket.currentValue : t.ticket.conflictingValue}</b> {enteredBy(t, side)} ·{' '}
        <RelativeTime at={side.at} />
        {side.device === '' ? '' : ` · ${enteredOn(t, side)}`}
      </div>
      <div className={classes.text}>
        {segments.length === 0 && t.ticket.emptyValue}
        <TextDiff segments={segments} />
      </div>
      <Button
        size="compact-xs"
        className={classes.foot ?? ''}
        variant={current ? 'default' : 'filled'}
        onClick={choose}
      >
        {side.mine === true
          ? t.textMerge[current ? 'keepMine' : 'useMine']
          : t.textMerge[current ? 'keepOf' : 'useOf']({ person: side.by })}
      </Button>
    </div>
  );
}
