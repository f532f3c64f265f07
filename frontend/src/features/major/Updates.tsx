import { Checkbox, Group, Stack, TextInput } from '@mantine/core';
import { IconClock } from '@tabler/icons-react';
import { type ReactNode, useState } from 'react';
import { continuityApi } from '@/bridge/continuity';
import type { MajorUpdate, MajorView, UnsentUpdate } from '@/bridge/api.gen';
import { unescapeMarkdown } from '@/lib/literalText';
import { formatClockTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useDraftText } from '@/state/drafts';
import { useLanguage, useText } from '@/state/language';
import shared from '@/ui/area.module.css';
import { ToneBadge } from '@/ui/badges';
import { Section } from '@/ui/page';
import { Form, FormError, SubmitButton, useForm } from '@/ui/Form';
import { LiteralTextarea } from '@/ui/LiteralTextarea';

/**
 * Publishes a major incident's update to the requesters and the status page, as the user chooses, and to any channels
 * set up for updates. It records who else was informed, and asks for a heading if the update will put the incident on
 * the status page. Unsent text is kept as a draft. `tickets` is the number of open tickets that would get a reply.
 */
export function UpdateForm({ view, tickets, sites }: { view: MajorView; tickets: number; sites: ReactNode }) {
  const t = useText();
  const { id } = view.major;
  const text = useDraftText(`${id}/update`, '');
  const others = useDraftText(`${id}/update-others`, '');
  const heading = useDraftText(`${id}/update-heading`, '');
  const [audiences, setAudiences] = useState(['callers', 'public']);
  const form = useForm(
    async () => {
      const sent = { text: text.text, others: others.text, heading: heading.text };
      await continuityApi.publishUpdate(id, {
        ...sent,
        callers: audiences.includes('callers'),
        public: audiences.includes('public'),
      });
      text.dropSent(sent.text);
      others.dropSent(sent.others);
      heading.dropSent(sent.heading);
    },
    { inlineError: true },
  );
  return (
    <Section title={t.majorIncidents.postUpdate}>
      <Form form={form} disabled={text.text.trim() === ''}>
        <Stack gap="xs">
          <LiteralTextarea label={t.majorIncidents.text} autosize minRows={2} value={text.text} onChange={text.set} />
          <Checkbox.Group value={audiences} onChange={setAudiences}>
            <Group>
              <Checkbox value="callers" label={t.majorIncidents.replyOnTickets({ count: tickets })} />
              <Checkbox value="public" label={t.majorIncidents.public} />
            </Group>
          </Checkbox.Group>
          {audiences.includes('public') && sites}
          {view.channels !== undefined && (
            <span className="muted">{t.majorIncidents.alsoSentThrough({ channels: view.channels.join(', ') })}</span>
          )}
          {!view.public && audiences.includes('public') && (
            <TextInput
              label={t.majorIncidents.heading}
              placeholder={view.defaultHeading ?? ''}
              withAsterisk={view.defaultHeading === undefined}
              description={view.defaultHeading === undefined ? t.majorIncidents.headingHint : undefined}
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
            <SubmitButton>{t.majorIncidents.postUpdate}</SubmitButton>
          </Group>
          <FormError error={form.error} />
        </Stack>
      </Form>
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
                  update.tickets > 0 && t.majorIncidents.repliedOnTickets({ count: update.tickets }),
                  update.public && t.majorIncidents.public,
                  ...(update.channels ?? []),
                  update.others,
                ]
                  .filter(Boolean)
                  .join(' · ')}
              </span>
              <p className={shared.said}>{unescapeMarkdown(update.text)}</p>
              {update.unsent !== undefined && <UnsentBadge unsent={update.unsent} />}
            </div>
          </li>
        ))}
      </ol>
    </Section>
  );
}

/** A badge that names who has not been sent a major incident update yet: requesters, the status page or notification channels. */
function UnsentBadge({ unsent }: { unsent: UnsentUpdate }) {
  const messages = useText().majorIncidents.unsent;
  const recipients = [
    ...(unsent.requesters ? [messages.requesters] : []),
    ...(unsent.statusPage ? [messages.statusPage] : []),
    ...unsent.channels.map(({ title }) => title),
  ];
  return <ToneBadge tone="busy" icon={IconClock} label={messages.label({ recipients: recipients.join(', ') })} wrap />;
}
