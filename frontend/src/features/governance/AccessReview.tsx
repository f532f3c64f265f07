import { Button, Kbd, TextInput } from '@mantine/core';
import { useMutation, useQuery } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import type { ReviewAnswer } from '@/bridge/api.gen';
import { governanceApi, governanceQueries } from '@/bridge/governance';
import { useText } from '@/state/language';
import { useShortcuts } from '@/state/shortcuts';
import { toastError } from '@/state/toasts';
import shared from '@/ui/area.module.css';
import type { SectionProps } from '@/records/feature';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import classes from './governance.module.css';

type Answer = ReviewAnswer;
const answers = ['keep', 'change', 'take_away'] as const;

/**
 * Lists the accesses in an access review and lets their reviewers keep, revoke or change each, with a note for a change. Answers are saved
 * at once. The keys 1 to 3 answer the next open line.
 */
export function AccessReview({ record }: SectionProps) {
  const t = useText();
  const savedLines = useQuery(governanceQueries.review(record.id)).data?.lines ?? [];
  // Answers are applied locally at once, because keys can be pressed faster than the saved answers are read back.
  const [localAnswers, setLocalAnswers] = useState<Record<string, Answer['answer'] | undefined>>({});
  const { mutate } = useMutation({
    scope: { id: record.id },
    mutationFn: (answer: Answer) => governanceApi.answer(record.id, answer),
    onError: (error, { access }) => {
      setLocalAnswers((all) => ({ ...all, [access]: undefined }));
      toastError(error);
    },
  });
  const submitAnswer = (answer: Answer) => {
    setLocalAnswers((all) => ({ ...all, [answer.access]: answer.answer }));
    mutate(answer);
  };
  const lines = savedLines.map((line) => ({ ...line, answer: localAnswers[line.record.id] ?? line.answer }));
  const nextIndex = lines.findIndex(({ may, answer }) => may && answer === undefined);
  const next = lines[nextIndex]?.record.id;
  const paging = useShowMore(lines, 50);
  const shown = lines.filter((_, i) => i < paging.shown.length || Math.abs(i - nextIndex) < 5);
  const current = useRef<HTMLLIElement>(null);
  useEffect(() => {
    current.current?.scrollIntoView({ block: 'nearest' });
  }, [next]);
  useShortcuts(
    next === undefined
      ? []
      : answers.map((answer, i) => ({
          keys: String(i + 1),
          label: t.governance.answers[answer],
          group: 'list',
          run: () => {
            submitAnswer({ access: next, answer });
          },
        })),
  );
  return (
    <Section
      title={t.governance.review}
      hint={t.governance.answered({
        done: lines.filter(({ answer }) => answer !== undefined).length,
        total: lines.length,
      })}
    >
      <p className="muted">{lines.length === 0 ? t.governance.noLines : t.governance.reviewHint}</p>
      <ul className={shared.lines}>
        {shown.map(({ record: access, reviewer, may, answer, note }) => (
          <li
            key={access.id}
            ref={access.id === next ? current : null}
            aria-current={access.id === next}
            className={classes.asked}
          >
            <div className={shared.wide}>
              <RecordLink record={access}>{access.title}</RecordLink>
              <div className="muted">
                {[t.term(access.statusLabel ?? ''), reviewer || t.governance.noReviewer].filter(Boolean).join(' · ')}
              </div>
              {may && answer === 'change' ? (
                <TextInput
                  size="xs"
                  label={t.governance.whatChange}
                  defaultValue={note}
                  maxLength={1000}
                  onKeyDown={(event) => {
                    if (event.key === 'Enter') event.currentTarget.blur();
                  }}
                  onBlur={({ currentTarget: { value } }) => {
                    if (value !== note) submitAnswer({ access: access.id, answer, note: value });
                  }}
                />
              ) : (
                note
              )}
            </div>
            {may ? (
              <Button.Group aria-label={access.title}>
                {answers.map((option, i) => (
                  <Button
                    key={option}
                    size="xs"
                    variant={option === answer ? 'filled' : 'default'}
                    aria-pressed={option === answer}
                    rightSection={
                      access.id === next && (
                        <Kbd aria-hidden size="xs">
                          {i + 1}
                        </Kbd>
                      )
                    }
                    onClick={() => {
                      submitAnswer({ access: access.id, answer: option });
                    }}
                  >
                    {t.governance.answers[option]}
                  </Button>
                ))}
              </Button.Group>
            ) : answer === undefined ? (
              record.finished !== undefined && t.governance.notAnswered
            ) : (
              t.governance.answers[answer]
            )}
          </li>
        ))}
      </ul>
      <ShowMore state={paging} />
    </Section>
  );
}
