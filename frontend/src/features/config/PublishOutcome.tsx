import { CloseButton } from '@mantine/core';
import { IconAlertTriangle, IconCircleCheck, IconHourglass, IconInfoCircle, type Icon } from '@tabler/icons-react';
import type { Publication } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import type { Tone } from '@/ui/tokens';
import classes from './config.module.css';
import { useFileTitle } from './fileNames';

const appearance: Record<Publication['state'], [Tone, Icon]> = {
  published: ['good', IconCircleCheck],
  merged: ['good', IconCircleCheck],
  waiting: ['busy', IconHourglass],
  conflict: ['risk', IconAlertTriangle],
  refused: ['bad', IconAlertTriangle],
  nothing: ['idle', IconInfoCircle],
};

interface PublishOutcomeProps {
  outcome: Publication;
  open: (path: string, line?: number) => void;
  close: () => void;
}

/** Describes the result of publishing, with links to any problems or conflicting files. */
export function PublishOutcome({ outcome, open, close }: PublishOutcomeProps) {
  const t = useText();
  const titleOf = useFileTitle();
  const [tone, OutcomeIcon] = appearance[outcome.state];
  const failed = outcome.state === 'conflict' || outcome.state === 'refused';
  const problems = outcome.problems ?? [];
  const conflicts = outcome.conflicts ?? [];
  const removals = new Map([
    ...(outcome.removedInDraft ?? []).map((path) => [path, t.config.removedInDraft] as const),
    ...(outcome.removedInOther ?? []).map((path) => [path, t.config.removedInOther] as const),
  ]);
  const hasOnlyRemovals = removals.size > 0 && removals.size === conflicts.length;
  return (
    <div
      className={classes.outcome}
      role={failed ? 'alert' : 'status'}
      style={{ ['--tone' as string]: `var(--hf-${tone})`, ['--soft' as string]: `var(--hf-${tone}Soft)` }}
    >
      <OutcomeIcon size={18} stroke={1.5} aria-hidden />
      <div>
        <p>{hasOnlyRemovals ? t.config.removalConflict : t.config.result[outcome.state]}</p>
        {problems.length > 0 && (
          <ul>
            {problems.map((problem, i) => (
              <li key={i}>
                <button
                  type="button"
                  onClick={() => {
                    open(problem.file, problem.line);
                  }}
                >
                  {titleOf(problem.file)}, {t.config.line({ count: problem.line })}
                </button>{' '}
                {problem.what}
                {problem.allowed !== undefined &&
                  problem.allowed !== '' &&
                  ` ${t.config.allowed({ values: problem.allowed })}`}
              </li>
            ))}
          </ul>
        )}
        {conflicts.length > 0 && (
          <ul aria-label={t.config.conflictFiles}>
            {conflicts.map((path) => (
              <li key={path}>
                <button
                  type="button"
                  onClick={() => {
                    open(path);
                  }}
                >
                  {titleOf(path)}
                </button>{' '}
                {removals.get(path)}
              </li>
            ))}
          </ul>
        )}
      </div>
      <CloseButton size="sm" aria-label={t.config.dismiss} onClick={close} />
    </div>
  );
}
