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
import { MorePart, usePart } from '@/ui/ShowMore';
import classes from './governance.module.css';

type Answer = ReviewAnswer;
const answers = ['keep', 'change', 'take_away'] as const;

export function Review({ record }: SectionProps) {
  const t = useText();
  const known = useQuery(governanceQueries.review(record.id)).data?.lines ?? [];
  // Keys come faster than answers are read back, and each must hit the next line.
  const [given, setGiven] = useState<Record<string, Answer['answer'] | undefined>>({});
  const { mutate } = useMutation({
    scope: { id: record.id },
    mutationFn: (answer: Answer) => governanceApi.answer(record.id, answer),
    onError: (error, { access }) => {
      setGiven((all) => ({ ...all, [access]: undefined }));
      toastError(error);
    },
  });
  const give = (answer: Answer) => {
    setGiven((all) => ({ ...all, [answer.access]: answer.answer }));
    mutate(answer);
  };
  const lines = known.map((line) => ({ ...line, answer: given[line.record.id] ?? line.answer }));
  const at = lines.findIndex(({ may, answer }) => may && answer === undefined);
  const next = lines[at]?.record.id;
  const part = usePart(lines, 50);
  const shown = lines.filter((_, i) => i < part.shown.length || Math.abs(i - at) < 5);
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
            give({ access: next, answer });
          },
        })),
  );
  return (
    <Section
      title={t.governance.review}
      hint={t.governance.answered(lines.filter(({ answer }) => answer !== undefined).length, lines.length)}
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
                {t.common.word(access.statusLabel ?? '')} · {reviewer || t.governance.noReviewer}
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
                    if (value !== note) give({ access: access.id, answer, note: value });
                  }}
                />
              ) : (
                note
              )}
            </div>
            {may ? (
              <Button.Group aria-label={access.title}>
                {answers.map((one, i) => (
                  <Button
                    key={one}
                    size="xs"
                    variant={one === answer ? 'filled' : 'default'}
                    aria-pressed={one === answer}
                    rightSection={
                      access.id === next && (
                        <Kbd aria-hidden size="xs">
                          {i + 1}
                        </Kbd>
                      )
                    }
                    onClick={() => {
                      give({ access: access.id, answer: one });
                    }}
                  >
                    {t.governance.answers[one]}
                  </Button>
                ))}
              </Button.Group>
            ) : (
              answer !== undefined && t.governance.answers[answer]
            )}
          </li>
        ))}
      </ul>
      <MorePart part={part} />
    </Section>
  );
}
