import { Image } from '@mantine/core';
import { useParams } from 'wouter';
import type { ApprovalGroup, PhoneApproval } from '@/bridge/api.gen';
import { formatDateTime } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import { useDataset } from '../../datasets';
import { Card, Notice, RenderedText, Section } from '../../ui/layout';
import { Screen } from '../../ui/Screen';
import { Decision } from './Decision';

/** Shows everything that is under approval, the votes so far, and then the form for the decision. */
export function ApprovalScreen() {
  const t = useText();
  const { id } = useParams();
  const pending = useDataset('approvals')?.approvals.find(({ record }) => record.id === id);
  if (pending === undefined)
    return (
      <Screen title={t.requests.title} back="/">
        <p>{t.phoneApprovals.noLongerPending}</p>
      </Screen>
    );
  const { record, approval, texts, files, change } = pending;
  return (
    <Screen title={record.title} back="/">
      <Facts pending={pending} />
      {change && change.clashes > 0 && (
        <Notice tone="risk">{t.phoneApprovals.scheduleConflicts({ count: change.clashes })}</Notice>
      )}
      {texts.map(({ label, value }) => (
        <Section key={label} title={label}>
          <RenderedText html={value} />
        </Section>
      ))}
      {files.length > 0 && (
        <Section title={t.phoneApprovals.attachments}>
          {files.map(({ name, picture }, index) =>
            picture === undefined ? (
              <p key={index}>{t.phoneApprovals.fileOnDesktop({ name })}</p>
            ) : (
              <Image key={index} src={picture} alt={name} />
            ),
          )}
        </Section>
      )}
      <Section title={t.requests.title}>
        {approval.groups.map((group, index) => (
          <Votes key={index} group={group} />
        ))}
        <Decision pending={pending} />
      </Section>
    </Screen>
  );
}

function Facts({ pending: { record, requester, cost, facts, approval } }: { pending: PhoneApproval }) {
  const t = useText();
  const language = useLanguage();
  const all = [
    { label: t.fields.number, value: record.number },
    { label: t.phoneApprovals.requester, value: requester },
    { label: t.requests.cost, value: cost },
    ...facts,
    { label: t.phoneApprovals.due, value: approval.until && formatDateTime(new Date(approval.until), language) },
  ];
  return (
    <Card>
      {all.map(
        ({ label, value }) =>
          value !== undefined && (
            <p key={label}>
              <span className="muted">{label}:</span> <b>{value}</b>
            </p>
          ),
      )}
    </Card>
  );
}

function Votes({ group }: { group: ApprovalGroup }) {
  const t = useText();
  const count = t.requests.approvalCount({ approved: group.yes, needed: Math.max(group.needed, group.yes) });
  return (
    <Card>
      <p className="muted">
        {[t.term(group.label), count, group.advisory && t.requests.advice].filter(Boolean).join(' · ')}
      </p>
      {group.people.map(({ person, vote, by, reason }) => (
        <p key={person.id}>
          <b>{person.title}</b> {vote === undefined ? t.requests.open : t.requests.vote[vote]}{' '}
          {by && t.requests.inPlace({ name: by.title })} {reason !== undefined && t.common.quoted({ text: reason })}
        </p>
      ))}
    </Card>
  );
}
