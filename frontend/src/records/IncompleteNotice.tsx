import { Alert } from '@mantine/core';
import { IconForms } from '@tabler/icons-react';
import type { ReactNode } from 'react';
import type { RecordView } from '@/bridge/api.gen';
import { useText } from '@/state/language';

/** Asks for the values that the configuration requires and that a record lacks. Renders nothing for a complete record. */
export function IncompleteNotice({ record, children }: { record: RecordView; children?: ReactNode }) {
  const t = useText();
  const missing = record.fields.filter((field) => record.incomplete?.includes(field.name) === true);
  const questions = record.openQuestions ?? [];
  if (missing.length === 0 && questions.length === 0) return null;
  return (
    <Alert
      role="note"
      title={t.pendingEdits.incompleteTitle}
      icon={<IconForms size={18} stroke={1.5} />}
      variant="default"
    >
      {missing.length > 0 &&
        t.pendingEdits.incomplete({ fields: missing.map((field) => t.term(field.label)).join(', ') })}
      {questions.length > 0 && <div>{t.pendingEdits.openQuestions({ questions: questions.join(', ') })}</div>}
      {children}
    </Alert>
  );
}
