import { Button, Group, Stack } from '@mantine/core';
import { IconAlertTriangle } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { Choice, PlanView, RecordView } from '@/bridge/api.gen';
import { continuityQueries } from '@/bridge/continuity';
import { queries } from '@/bridge/queries';
import { errorMessage } from '@/lib/i18n';
import { asList } from '@/state/mutations';
import { useRecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { describeError } from '@/state/toasts';
import { Dialog } from '@/ui/Dialog';
import { FieldInput } from '@/records/fields/FieldInput';
import { useTitles } from '@/records/fields/RefInput';
import { emptyValue, resolveFieldSpec } from '@/records/fields/spec';
import { findUnresolvedField, useSubmission } from '@/records/fields/useSubmission';
import { useKind } from '@/records/kinds';
import { ToneBadge } from '@/ui/badges';
import { isEmpty } from '@/records/page/groupFields';
import { useStepDraft } from './useStepDraft';

interface StepProps {
  plan: string;
  planSteps: PlanView['own'];
  close: () => void;
}

const defaultMinutes = 15;
const advancedFields = [
  'step_answers',
  'if_decision',
  'if_answer',
  'step_runbook',
  'step_contacts',
  'includes',
  'restores',
];

/** A dialog that edits or archives the given step of a plan, or creates a new step if `step` is undefined. */
export function StepDialog({ step, ...props }: StepProps & { step: string | undefined }) {
  const t = useText();
  const { data } = useQuery({ ...queries.basicRecord(step ?? ''), enabled: step !== undefined });
  if (step !== undefined && data === undefined) return null;
  return (
    <Dialog opened onClose={props.close} title={step === undefined ? t.plans.addStep : t.plans.editStep} size="lg">
      <StepForm step={data} {...props} />
    </Dialog>
  );
}

/** The form that saves or archives a plan step, keeping unsaved values as a draft. A new step follows the plan's last step by default. */
function StepForm({ plan, step, planSteps, close }: StepProps & { step: RecordView | undefined }) {
  const t = useText();
  const meta = useMeta();
  const fieldDefinitions = useKind('plan_step').detail?.fields ?? [];
  const runbooks = useQuery(continuityQueries.runbooks()).data?.runbooks ?? [];
  const others = planSteps.filter(({ id }) => id !== step?.id);
  const draft = useStepDraft(plan, step, {
    step_minutes: defaultMinutes,
    step_after: others.slice(-1).map(({ id }) => id),
  });
  const edits = useRecordEdits(step?.id ?? '');
  const [showAdvanced, setShowAdvanced] = useState(() =>
    advancedFields.some((name) => !isEmpty({ value: draft.values[name] ?? null })),
  );
  const [error, setError] = useState<unknown>(null);
  const archivedPredecessors = useTitles(
    asList(draft.values['step_after'] ?? null).filter((id) => !others.some((other) => other.id === id)),
  );
  const asChoice = ({ id, title }: { id: string; title: string }): Choice => ({ key: id, label: title });
  const choices: Record<string, Choice[]> = {
    step_after: [
      ...others.map(asChoice),
      ...[...archivedPredecessors].map(([key, title]) => ({ key, label: `${title} (${t.common.archived})` })),
    ],
    if_decision: others
      .filter(({ id, answers }) => answers.length > 0 || id === draft.values['if_decision'])
      .map(asChoice),
    if_answer: (others.find(({ id }) => id === draft.values['if_decision'])?.answers ?? []).map((key) => ({
      key,
      label: key,
    })),
    step_runbook: runbooks.map(({ path, title }) => ({ key: path, label: title })),
  };
  const hints: Record<string, string> = t.plans.hints;
  const input = (name: string) => {
    const field = fieldDefinitions.find((definition) => definition.name === name);
    const offered = choices[name];
    if (field === undefined || offered?.length === 0) return null;
    const spec = {
      ...resolveFieldSpec(t, meta, 'plan_step', field),
      ...(offered && { type: 'choice' as const, choices: offered }),
    };
    return (
      <FieldInput
        key={name}
        spec={spec}
        value={draft.values[name] ?? emptyValue(spec)}
        display={draft.nameOf(name)}
        description={hints[name]}

        onChange={(value, display) => {
          draft.set(name, value, display);
        }}
      />
    );
  };
  const submission = useSubmission(async () => {
    const inputToFocus = findUnresolvedField();
    if (inputToFocus === null) await draft.save().then(close, setError);
    else inputToFocus.focus();
  });
  const failure = describeError(error);
  return (
    <form
      onKeyDownCapture={submission.onKey}
      onSubmit={(event) => {
        event.preventDefault();
        submission.send();
      }}
    >
      <Stack gap="sm">
        {[
          'title',
          'step_minutes',
          'step_role',
          'step_after',
          'description',
          ...(showAdvanced ? advancedFields : []),
        ].map(input)}
        {!showAdvanced && (
          <Button
            variant="subtle"
            size="compact-sm"
            mr="auto"
            onClick={() => {
              setShowAdvanced(true);
            }}
          >
            {t.plans.more}
          </Button>
        )}
        {error !== null && (
          <div role="alert">
            <ToneBadge
              tone="bad"
              icon={IconAlertTriangle}
              label={errorMessage(t, failure.code, failure.message)}
              wrap
            />
          </div>
        )}
        <Group gap="xs">
          <Button type="submit">{t.common.save}</Button>
          <Button
            variant="default"
            onClick={() => {
              draft.drop();
              close();
            }}
          >
            {t.common.cancel}
          </Button>
          {step !== undefined && (
            <Button
              variant="subtle"
              ml="auto"
              onClick={() => {
                void edits.save('archive', [{ op: 'archive' }]).then((saved) => {
                  if (saved) close();
                });
              }}
            >
              {t.plans.removeStep}
            </Button>
          )}
        </Group>
      </Stack>
    </form>
  );
}
