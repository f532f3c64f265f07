import { Box, Button, Group, Stack } from '@mantine/core';
import { IconCheck } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { Choice, FieldValue, PlanView, RecordView } from '@/bridge/api.gen';
import { continuityQueries } from '@/bridge/continuity';
import { queries } from '@/bridge/queries';
import { asList } from '@/state/mutations';
import { useRecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { Dialog } from '@/ui/Dialog';
import { FieldInput } from '@/records/fields/FieldInput';
import { useTitles } from '@/records/fields/RefInput';
import { emptyValue, resolveFieldSpec } from '@/records/fields/spec';
import { useKind } from '@/records/kinds';
import { ToneBadge } from '@/ui/badges';
import { isEmpty } from '@/records/page/groupFields';
import { Form, FormError, SubmitButton, useForm } from '@/ui/Form';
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

/** A step that was just saved with "Save and add another". */
interface SavedStep {
  id: string;
  title: string;
  role: FieldValue;
  roleName: string | undefined;
}

/**
 * A dialog that edits or archives the given step of a plan, or creates a new step if `step` is undefined. It can stay open to add further
 * steps.
 */
export function StepDialog({ step, ...props }: StepProps & { step: string | undefined }) {
  const t = useText();
  const [saved, setSaved] = useState<SavedStep[]>([]);
  const { data } = useQuery({ ...queries.basicRecord(step ?? ''), enabled: step !== undefined });
  if (step !== undefined && data === undefined) return null;
  return (
    <Dialog opened onClose={props.close} title={step === undefined ? t.plans.addStep : t.plans.editStep} size="lg">
      <div role="status">
        {saved.slice(-1).map(({ id, title }) => (
          <Box key={id} mb="sm">
            <ToneBadge tone="good" icon={IconCheck} label={t.plans.stepAdded({ title })} wrap />
          </Box>
        ))}
      </div>
      <StepForm
        key={saved.length}
        step={data}
        saved={saved}
        addAnother={(added) => {
          setSaved([...saved, added]);
        }}
        {...props}
      />
    </Dialog>
  );
}

interface StepFormProps extends StepProps {
  step: RecordView | undefined;
  /** the steps that were added since the dialog opened, which `planSteps` may not have yet */
  saved: SavedStep[];
  addAnother: (added: SavedStep) => void;
}

/**
 * The form that saves or archives a plan step, keeping unsaved values as a draft. `saved` lists the steps added since
 * the dialog opened. By default a new step follows the last of them and has its role, or else the plan's last step.
 */
function StepForm({ plan, step, planSteps, saved, addAnother, close }: StepFormProps) {
  const t = useText();
  const meta = useMeta();
  const fieldDefinitions = useKind('plan_step').detail?.fields ?? [];
  const runbooks = useQuery(continuityQueries.runbooks()).data?.runbooks ?? [];
  const others = [
    ...planSteps.filter(({ id }) => id !== step?.id),
    ...saved
      .filter(({ id }) => !planSteps.some((known) => known.id === id))
      .map(({ id, title }) => ({ id, title, answers: [] })),
  ];
  const previous = saved.at(-1);
  const draft = useStepDraft(plan, step, {
    step_minutes: defaultMinutes,
    step_after: (previous ? [previous] : others.slice(-1)).map(({ id }) => id),
    ...(previous && previous.role !== null && { step_role: previous.role }),
  });
  const nameOf = (name: string) => draft.nameOf(name) ?? (name === 'step_role' ? previous?.roleName : undefined);
  const edits = useRecordEdits(step?.id ?? '');
  const [showAdvanced, setShowAdvanced] = useState(() =>
    advancedFields.some((name) => !isEmpty({ value: draft.values[name] ?? null })),
  );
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
        display={nameOf(name)}
        description={hints[name]}
        autoFocus={name === 'title' && previous !== undefined}
        onChange={(value, display) => {
          draft.set(name, value, display);
        }}
      />
    );
  };
  const form = useForm(
    async (another) => {
      const { title, step_role: role = null } = draft.values;
      const id = await draft.save();
      if (another && step === undefined)
        addAnother({ id, title: typeof title === 'string' ? title : '', role, roleName: nameOf('step_role') });
      else close();
    },
    { inlineError: true },
  );
  return (
    <Form form={form}>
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
        <FormError error={form.error} />
        <Group gap="xs">
          <SubmitButton>{t.common.save}</SubmitButton>
          {step === undefined && <SubmitButton another>{t.plans.saveAndAddAnother}</SubmitButton>}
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
                void edits.save('archive', [{ op: 'archive' }]).then((archived) => {
                  if (archived) close();
                });
              }}
            >
              {t.plans.removeStep}
            </Button>
          )}
        </Group>
        {step === undefined && <span className="faint">{t.plans.stepKeys}</span>}
      </Stack>
    </Form>
  );
}
