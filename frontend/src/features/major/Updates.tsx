import { Button, Checkbox, Group, Stack, Textarea, TextInput } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { continuityApi } from '@/bridge/continuity';
import type { MajorUpdate } from '@/bridge/api.gen';
import { formatClockTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useDraftText } from '@/state/drafts';
import { useLanguage, useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import shared from '@/ui/area.module.css';
import { Section } from '@/ui/page';

/**
 * Publishes a major incident's status update to the requesters, the status page or both, as the user chooses, and records who else was
 * informed. It also asks for a heading if the incident is not yet on the status page. Unsent text is kept as a draft.
 */
export function UpdateForm({ id, tickets, announced }: { id: string; tickets: number; announced: boolean }) {
  const t = useText();
  const text = useDraftText(`${id}/update`, '');
  const others = useDraftText(`${id}/update-others`, '');
  const heading = useDraftText(`${id}/update-heading`, '');
  const [audiences, setAudiences] = useState(['callers', 'public']);
  const publish = useMutation({
    mutationFn: () =>
      continuityApi.publishUpdate(id, {
        text: text.text,
        others: others.text,
        heading: heading.text,
        callers: audiences.includes('callers'),
        public: audiences.includes('public'),
      }),
    onSuccess: () => {
      text.set('');
      others.set('');
      heading.set('');
    },
    onError: toastError,
  });
  return (
    <Section title={t.majorIncidents.postUpdate}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          publish.mutate();
        }}
      >
        <Stack gap="xs">
          <Textarea
            label={t.majorIncidents.text}
            autosize
            minRows={2}
            value={text.text}
            onChange={(event) => {
              text.set(event.currentTarget.value);
            }}
          />
          <Checkbox.Group value={audiences} onChange={setAudiences}>
            <Group>
              <Checkbox value="callers" label={t.majorIncidents.replyOnTickets({ count: tickets })} />
              <Checkbox value="public" label={t.majorIncidents.public} />
            </Group>
          </Checkbox.Group>
          {!announced && audiences.includes('public') && (
            <TextInput
              label={t.majorIncidents.heading}
              placeholder={t.majorIncidents.headingHint}
              value={heading.text}
              onChange={(event) => {
                heading.set(event.currentTarget.value);
              }}
            />
          )}
          <Group gap="xs" align="end">
            <TextInput
              flex={1}
              label={t.majorIncidents.others}
              value={others.text}
              onChange={(event) => {
                others.set(event.currentTarget.value);
              }}
            />
            <Button type="submit" disabled={publish.isPending || text.text.trim() === ''}>
              {t.majorIncidents.postUpdate}
            </Button>
          </Group>
        </Stack>
      </form>
    </Section>
  );
}

/** Lists the published updates with their recipients, newest first. */
export function UpdateLog({ updates }: { updates: readonly MajorUpdate[] }) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  if (updates.length === 0) return null;
  return (
    <Section title={t.majorIncidents.communicationLog}>
      <ol className={shared.lines}>
        {[...updates].reverse().map((update, i) => (
          <li key={i}>
            <time className="num muted" dateTime={update.at}>
              {formatClockTime(new Date(update.at), now, language)}
            </time>
            <div className={shared.wide}>
              <span className="muted">
                {update.by?.title} →{' '}
                {[
                  update.tickets > 0 && t.majorIncidents.replyOnTickets({ count: update.tickets }),
                  update.public && t.majorIncidents.public,
                  update.others,
                ]
                  .filter(Boolean)
                  .join(' · ')}
              </span>
              <p className={shared.said}>{update.text}</p>
            </div>
          </li>
        ))}
      </ol>
    </Section>
  );
}
