import { Alert, Button, Group, Progress, Stack } from '@mantine/core';
import { useState } from 'react';
import type { APIImportStatus } from '@/bridge/api.gen';
import { formatDateTime, formatDuration } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { Section } from '@/ui/page';
import { ReadersQuestion } from './ReadersQuestion';
import { useRequest } from './useRequest';

interface RunProps {
  id: string;
  status: APIImportStatus;
}

/** Shows what an import is doing, with the buttons that start, resume and stop it. */
export function ImportRun({ id, status }: RunProps) {
  const messages = useText().apiImport;
  const language = useLanguage();
  const request = useRequest(id);
  const { state, tool, error, nextRun, currentAsOf, throttledUntil } = status;
  const time = (at: string) => ({ time: formatDateTime(new Date(at), language) });
  const isIdle = state === 'none' || state === 'done' || state === 'stopped' || state === 'failed';
  const needsTest = state === 'none' && status.preview.state !== 'passed';
  const [readers, setReaders] = useState<string>();
  const asksForReaders = isIdle && status.needsReaders;
  const runLabel = state === 'none' ? messages.start : state === 'done' ? messages.update : messages.resume;
  return (
    <Section title={messages.run}>
      <Stack gap="sm">
        <p role="status">
          <b>{messages.states[state]}</b> {needsTest && messages.testFirst}
          {throttledUntil !== undefined && messages.throttled({ tool, ...time(throttledUntil) })}
        </p>
        {error !== undefined && <Alert color="red">{error}</Alert>}
        {!isIdle && state !== 'waiting' && <RunProgress status={status} />}
        {state !== 'none' && state !== 'waiting' && (
          <p className="muted">
            {messages.counts({ ...status.progress })}{' '}
            {currentAsOf !== undefined && messages.currentAsOf(time(currentAsOf))}{' '}
            {nextRun !== undefined && messages.nextRun(time(nextRun))}
          </p>
        )}
        {asksForReaders && <ReadersQuestion tool={tool} onChange={setReaders} />}
        <Group>
          {isIdle && (
            <Button
              variant={state === 'done' ? 'default' : 'filled'}
              disabled={needsTest || (asksForReaders && readers === undefined)}
              onClick={request('run', asksForReaders ? readers : undefined)}
            >
              {runLabel}
            </Button>
          )}
          {(!isIdle || nextRun !== undefined) && (
            <Button variant="default" onClick={request('stop')}>
              {state === 'done' ? messages.stopUpdates : messages.stop}
            </Button>
          )}
        </Group>
      </Stack>
    </Section>
  );
}

/** A bar with the count, rate and remaining time of the current phase. Zammad does not say how many tickets it has. */
function RunProgress({ status: { state, progress, phaseStarted } }: { status: APIImportStatus }) {
  const t = useText();
  const messages = t.apiImport;
  const seconds = (useNow().getTime() - Date.parse(phaseStarted ?? '')) / 1000;
  const { done, total } = progress;
  const isKnown = total > 0 && done <= total;
  const parts = [isKnown ? messages.progress({ done, total }) : messages.read({ count: done })];
  if (done > 0 && seconds >= 10) {
    parts.push(messages.rate({ count: Math.round((60 * done) / seconds) }));
    if (done < total)
      parts.push(t.importExport.left({ duration: formatDuration(t, ((total - done) * seconds) / done) }));
  }
  return (
    <>
      <Progress
        value={isKnown ? (100 * done) / total : 100}
        animated={!isKnown}
        size="sm"
        aria-label={messages.states[state]}
      />
      <p className="num">{parts.join(' · ')}</p>
    </>
  );
}

/** Makes the read-only copies editable, with or without a last update. */
export function CutOver({ id, status: { tool } }: RunProps) {
  const messages = useText().apiImport.cutOver;
  const request = useRequest(id);
  return (
    <Section title={messages.title}>
      <Stack gap="sm">
        <p>{messages.hint({ tool })}</p>
        <Group>
          <ConfirmButton label={messages.withUpdate} message={messages.warning} onConfirm={request('cut_over')} />
          <ConfirmButton
            label={messages.withoutUpdate}
            message={messages.warningWithoutUpdate({ tool })}
            onConfirm={request('cut_over_now')}
          />
        </Group>
      </Stack>
    </Section>
  );
}
