import { Button } from '@mantine/core';
import { useLanguage, useText } from '@/state/language';
import { CopyTextButton } from '@/ui/CopyTextButton';
import { RelativeTime } from '@/ui/RelativeTime';
import { type StoredAction, write } from '../database';
import { deleteAction, filesOf, hasFailed, updateAction, useActionFile } from '../outbox';
import { Buttons, Card, Notice, TypedText } from './layout';

/** Shows an action with everything that was typed. One that failed can be copied, tried again or discarded. */
export function ActionCard({ action }: { action: StoredAction }) {
  const t = useText();
  const language = useLanguage();
  const { id, state, text = '' } = action;
  const files = filesOf(action);
  return (
    <Card>
      <p>
        <b>{action.labels?.[language] ?? action.label}</b> · <RelativeTime at={action.at} timed />
      </p>
      <p className="muted">{action.subject}</p>
      {text !== '' && <TypedText>{text}</TypedText>}
      {files.length > 0 && <p>{files.map(({ name }) => name).join(', ')}</p>}
      {state === 'tentative' && <p className="muted">{t.phone.tentative}</p>}
      {hasFailed(action) && (
        <>
          {action.isSettled === true ? (
            <p>{t.phone.settledHint}</p>
          ) : (
            <Notice tone="bad">
              <b>{state === 'parked' ? t.phone.syncConflict : t.phone.notApplied}</b>
              <p>{action.reason}</p>
              {state === 'parked' && <p>{t.phone.parkedHint}</p>}
            </Notice>
          )}
          <Buttons>
            {state === 'refused' && (
              <Button onClick={() => void updateAction(id, { state: 'unsent', isInData: false })}>
                {t.common.retry}
              </Button>
            )}
            {text !== '' && <CopyTextButton value={text} />}
            {files.map((file) => (
              <SaveFile key={file.id} {...file} />
            ))}
            <Discard discard={() => void write((transaction) => deleteAction(transaction, id))} />
          </Buttons>
        </>
      )}
    </Card>
  );
}

function SaveFile({ id, name }: { id: string; name: string }) {
  const t = useText();
  return (
    <Button variant="default" component="a" href={useActionFile(id)} download={name}>
      {t.common.download}
    </Button>
  );
}

/** Asks in the system's own dialog, which a double tap cannot confirm by accident. */
export function Discard({ discard }: { discard: () => void }) {
  const t = useText();
  return (
    <Button variant="default" onClick={() => confirm(t.phone.discardQuestion) && discard()}>
      {t.phone.discard}
    </Button>
  );
}
