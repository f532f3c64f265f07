import { Button } from '@mantine/core';
import { useState } from 'react';
import { ApiError } from '@/bridge/http';
import { useStore } from '@/lib/store';
import { useText } from '@/state/language';
import { useDataset } from '../../datasets';
import { Buttons, Notice, Section } from '../../ui/layout';
import { isPushBroken, isTurnedOn, obstacleTo, sendTest, turnOff, turnOn } from './subscription';

/** Turns push notifications on or off and tests them, or says why they are unavailable. */
export function PushSettings() {
  const t = useText();
  const messages = t.phonePages.push;
  const status = useDataset('push');
  const isBroken = useStore(isPushBroken);
  const [isBusy, setIsBusy] = useState(false);
  const [result, setResult] = useState<{ tone: 'good' | 'bad'; text: string }>();
  if (status === undefined) return null;
  const obstacle = obstacleTo(status);
  const isWorking = obstacle === undefined && isTurnedOn(status) && !isBroken;
  const explain = (error: unknown) => {
    if (error instanceof ApiError) return error.sentence || messages.needsConnection;
    return error instanceof DOMException && error.name === 'TimeoutError'
      ? messages.needsConnection
      : messages.browserFailed;
  };
  const run = async (task: () => Promise<void>, confirmation?: string) => {
    setIsBusy(true);
    setResult(undefined);
    try {
      await task();
      if (confirmation !== undefined) setResult({ tone: 'good', text: confirmation });
    } catch (error) {
      setResult({ tone: 'bad', text: explain(error) });
    }
    setIsBusy(false);
  };
  return (
    <Section title={messages.title}>
      <p>{obstacle === undefined ? messages[isWorking ? 'on' : 'off'] : messages.unavailable[obstacle]}</p>
      {isWorking && <p className="muted">{messages.doNotDisturb}</p>}
      <Buttons>
        {obstacle === undefined && (
          <Button
            loading={isBusy}
            onClick={() => void (isWorking ? run(sendTest, messages.testSent) : run(() => turnOn(status)))}
          >
            {isWorking ? messages.sendTest : messages.turnOn}
          </Button>
        )}
        {isTurnedOn(status) && (
          <Button variant="default" disabled={isBusy} onClick={() => void run(turnOff)}>
            {messages.turnOff}
          </Button>
        )}
      </Buttons>
      {result && <Notice tone={result.tone}>{result.text}</Notice>}
    </Section>
  );
}
