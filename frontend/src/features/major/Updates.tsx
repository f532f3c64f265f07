import { Button, Checkbox, Group, Stack, Textarea, TextInput } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { continuityApi } from '@/bridge/continuity';
import type { MajorUpdate } from '@/bridge/api.gen';
import { clockTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useDraftText } from '@/state/drafts';
import { useLanguage, useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import shared from '@/ui/area.module.css';
import { Section } from '@/ui/page';

/** One text for the callers, the status page and the record of who was told. */
export function UpdateForm({ id, tickets, announced }: { id: string; tickets: number; announced: boolean }) {
  const t = useText();
  const text = useDraftText(`${id}/update`, '');
  const others = useDraftText(`${id}/update-others`, '');
  const heading = useDraftText(`${id}/update-heading`, '');
  const [to, setTo] = useState(['callers', 'public']);
  const telling = useMutation({
    mutationFn: () =>
      continuityApi.publishUpdate(id, {
        text: text.text,
        others: others.text,
        heading: heading.text,
        callers: to.includes('callers'),
        public: to.includes('public'),
      }),
    onSuccess: () => {
      text.set('');
      others.set('');
      heading.set('');
    },
    onError: toastError,
  });
  return (
    <Section title={t.majors.tell}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          telling.mutate();
        }}
      >
        <Stack gap="xs">
          <Textarea
            label={t.majors.text}
            autosize
            minRows={2}
            value={text.text}
            onChange={(event) => {
              text.set(event.currentTarget.value);
            }}
          />
          <Checkbox.Group value={to} onChange={setTo}>
            <Group>
              <Checkbox value="callers" label={t.majors.callers(tickets)} />
              <Checkbox value="public" label={t.majors.public} />
            </Group>
          </Checkbox.Group>
          {!announced && to.includes('public') && (
            <TextInput
              label={t.majors.heading}
              placeholder={t.majors.headingHint}
              value={heading.text}
              onChange={(event) => {
                heading.set(event.currentTarget.value);
              }}
            />
          )}
          <Group gap="xs" align="end">
            <TextInput
              flex={1}
              label={t.majors.others}
              value={others.text}
              onChange={(event) => {
                others.set(event.currentTarget.value);
              }}
            />
            <Button type="submit" disabled={telling.isPending || text.text.trim() === ''}>
              {t.majors.tell}
            </Button>
          </Group>
        </Stack>
      </form>
    </Section>
  );
}

export function Told({ updates }: { updates: readonly MajorUpdate[] }) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  if (updates.length === 0) return null;
  return (
    <Section title={t.majors.told}>
      <ol className={shared.lines}>
        {[...updates].reverse().map((one, i) => (
          <li key={i}>
            <time className="num muted" dateTime={one.at}>
              {clockTime(new Date(one.at), now, language)}
            </time>
            <div className={shared.wide}>
              <span className="muted">
                {one.by?.title} →{' '}
                {[one.tickets > 0 && t.majors.callers(one.tickets), one.public && t.majors.public, one.others]
                  .filter(Boolean)
                  .join(' · ')}
              </span>
              <p className={shared.said}>{one.text}</p>
            </div>
          </li>
        ))}
      </ol>
    </Section>
  );
}
