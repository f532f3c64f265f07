import { Button, Stack } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { ImportCounts, ImportReconciliation } from '@/bridge/api.gen';
import { liveQuery } from '@/bridge/liveQuery';
import { formatLocale } from '@/lib/i18n';
import { RecordLink } from '@/records/links';
import { useLanguage, useText } from '@/state/language';
import shared from '@/ui/area.module.css';
import { Section } from '@/ui/page';
import { RelativeTime } from '@/ui/RelativeTime';
import { Loaded } from '@/ui/states';
import { Table } from '@/ui/Table';

const counted = ['tickets', 'replies', 'notes', 'attachments'] as const;

/** Sets the other tool's counts and hash against those of the stored tickets, and lists each difference. */
export function Reconciliation({ id, tool, result }: { id: string; tool: string; result: ImportReconciliation }) {
  const messages = useText().apiImport;
  const language = useLanguage();
  const row = (name: string, counts: ImportCounts) => [
    name,
    ...counted.map((key) => counts[key].toLocaleString(formatLocale(language))),
    <code key="hash" title={counts.hash}>
      {counts.hash.slice(0, 12)}
    </code>,
  ];
  return (
    <Section title={messages.reconciliation} hint={<RelativeTime at={result.at} timed />}>
      <Stack gap="sm">
        <Table
          label={messages.reconciliation}
          className="num"
          columns={(['system', ...counted, 'hash'] as const).map((key) => ({ label: messages.columns[key] }))}
          rows={[
            { key: 'source', cells: row(tool, result.source) },
            { key: 'stored', cells: row(messages.here, result.stored) },
          ]}
        />
        <b>{messages.differences({ count: result.differences })}</b>
        {result.differences > 0 && <Differences id={id} page={1} />}
      </Stack>
    </Section>
  );
}

/** One page of differences, followed by the next one on request. */
function Differences({ id, page }: { id: string; page: number }) {
  const messages = useText().apiImport;
  const [showsNext, setShowsNext] = useState(false);
  const query = useQuery(liveQuery('/api-imports/{id}/differences', { path: { id }, query: { page } }));
  return (
    <Loaded query={query}>
      {({ differences, pages }) => (
        <>
          <ul className={shared.lines}>
            {differences.map(({ number, record, message }) => (
              <li key={`${number} ${message}`}>
                {record?.kind === undefined ? <span>{number}</span> : <RecordLink record={record}>{number}</RecordLink>}
                <span className={shared.wide}>{message}</span>
              </li>
            ))}
          </ul>
          {showsNext && <Differences id={id} page={page + 1} />}
          {!showsNext && page < pages && (
            <Button
              variant="default"
              onClick={() => {
                setShowsNext(true);
              }}
            >
              {messages.moreDifferences}
            </Button>
          )}
        </>
      )}
    </Loaded>
  );
}
