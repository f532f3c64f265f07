import { Anchor, Button, Group, Stack, TextInput } from '@mantine/core';
import { keepPreviousData, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { HeldMail } from '@/bridge/api.gen';
import { loaderOf, post } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { useSenderBlocking } from '@/entities/connection/useSenderBlocking';
import { useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { toast } from '@/state/toasts';
import { useAction } from '@/state/useAction';
import { Dialog } from '@/ui/Dialog';
import { Page, Section } from '@/ui/page';
import { RelativeTime } from '@/ui/RelativeTime';
import { Loaded } from '@/ui/states';
import { Table } from '@/ui/Table';
import { BlockedSenders } from './BlockedSenders';
import classes from './spam.module.css';

/** Lists the emails that are held as spam, and the blocked senders. */
export function SpamScreen() {
  const texts = useText().spam;
  const [query, setQuery] = useState({ q: '', page: 1 });
  const [openId, setOpenId] = useState('');
  const list = useQuery({
    queryKey: [...keys.listOf('mail'), 'spam', query],
    queryFn: loaderOf('/spam', { query }),
    placeholderData: keepPreviousData,
  });
  const pages = list.data?.pages ?? 1;
  const page = Math.min(query.page, pages);
  const opened = list.data?.mails.find(({ id }) => id === openId);
  const rowOf = (mail: HeldMail) => ({
    key: mail.id,
    cells: [
      <Anchor
        key="subject"
        component="button"
        type="button"
        inherit
        ta="start"
        mih={24}
        onClick={() => {
          setOpenId(mail.id);
        }}
      >
        {mail.subject}
      </Anchor>,
      <div key="sender">
        {mail.sender}
        {mail.senderFailed === true && <div className="muted">{texts.senderFailed}</div>}
      </div>,
      mail.mailbox,
      <RelativeTime key="at" at={mail.at} />,
      <Actions key="actions" mail={mail} />,
    ],
  });
  return (
    <Page title={texts.title}>
      <Section title={texts.held} hint={texts.hint}>
        <TextInput
          type="search"
          maw={320}
          mb={8}
          aria-label={texts.search}
          placeholder={texts.search}
          value={query.q}
          onChange={(event) => {
            setQuery({ q: event.currentTarget.value, page: 1 });
          }}
        />
        <Loaded query={list}>
          {({ mails }) =>
            mails.length === 0 ? (
              <p className="muted">{texts.empty}</p>
            ) : (
              <Table
                scrollable
                label={texts.title}
                rows={mails.map(rowOf)}
                columns={[
                  { label: texts.subject, rowHeader: true, className: classes.wrap },
                  { label: texts.sender, className: classes.wrap },
                  { label: texts.mailbox },
                  { label: texts.received },
                  { label: texts.actions, hidden: true },
                ]}
              />
            )
          }
        </Loaded>
        {pages > 1 && (
          <Group gap={8} mt={8}>
            <Button
              variant="default"
              size="compact-sm"
              disabled={page === 1}
              onClick={() => {
                setQuery({ ...query, page: page - 1 });
              }}
            >
              {texts.newer}
            </Button>
            <Button
              variant="default"
              size="compact-sm"
              disabled={page === pages}
              onClick={() => {
                setQuery({ ...query, page: page + 1 });
              }}
            >
              {texts.older}
            </Button>
          </Group>
        )}
      </Section>
      <BlockedSenders />
      <Dialog
        opened={opened !== undefined}
        onClose={() => {
          setOpenId('');
        }}
        title={opened?.subject ?? ''}
      >
        {opened !== undefined && <Content mail={opened} />}
      </Dialog>
    </Page>
  );
}

/** Shows a held email as plain text, so that none of its links can be followed by accident. */
function Content({ mail }: { mail: HeldMail }) {
  const texts = useText().spam;
  const content = useQuery({
    queryKey: [...keys.listOf('mail'), 'content', mail.id],
    queryFn: loaderOf('/spam/{id}', { path: { id: mail.id } }),
  });
  return (
    <Stack gap={12} className={classes.wrap}>
      <Loaded query={content}>
        {({ from, text, files }) => (
          <>
            <strong>{from}</strong>
            <div>{text}</div>
            {files.length > 0 && <div className="muted">{texts.files({ names: files.join(', ') })}</div>}
          </>
        )}
      </Loaded>
      <Actions mail={mail} />
    </Stack>
  );
}

function Actions({ mail: { id, subject, released, blocked } }: { mail: HeldMail }) {
  const texts = useText().spam;
  const client = useQueryClient();
  const mayEdit = useMay('ticket.edit');
  const { block } = useSenderBlocking();
  const release = useAction(async () => {
    await post('/spam/{id}/release', { path: { id } });
    toast({ tone: 'good', message: texts.released({ subject }) });
    await client.invalidateQueries({ queryKey: keys.listOf('mail') });
  });
  if (released) return <span className="muted">{texts.releasing}</span>;
  if (!mayEdit) return null;
  return (
    <Group gap={8}>
      <Button variant="default" size="compact-sm" onClick={release.run}>
        {texts.release}
      </Button>
      {blocked ? (
        <span className="muted">{texts.isBlocked}</span>
      ) : (
        <Button
          variant="subtle"
          size="compact-sm"
          onClick={() => {
            block(id);
          }}
        >
          {texts.block}
        </Button>
      )}
    </Group>
  );
}
