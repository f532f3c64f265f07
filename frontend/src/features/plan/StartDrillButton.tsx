import { Button, NumberInput } from '@mantine/core';
import { IconAlertTriangle } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import type { DrillProposal } from '@/bridge/api.gen';
import { drillApi, drillProposalQuery } from '@/bridge/drills';
import { useText } from '@/state/language';
import { useKind, useRecordPath } from '@/records/kinds';
import { ToneBadge } from '@/ui/badges';
import { FormDialog, useForm } from '@/ui/Form';

const maxMinutes = 480;

/** Lets a user who may edit continuity events start a drill. It affects other people's laptops, so it first shows whose. */
export function StartDrillButton({ plan }: { plan: string }) {
  const t = useText();
  const mayStart = useKind('continuity_event').detail?.may.edit === true;
  const [asking, setAsking] = useState(false);
  const { data } = useQuery({ ...drillProposalQuery(plan), enabled: asking, staleTime: 0 });
  if (!mayStart) return null;
  return (
    <>
      <Button
        variant="default"
        onClick={() => {
          setAsking(true);
        }}
      >
        {t.drill.start}
      </Button>
      {asking && data !== undefined && (
        <StartDrillDialog
          plan={plan}
          proposal={data}
          close={() => {
            setAsking(false);
          }}
        />
      )}
    </>
  );
}

/** Asks for a drill's duration. One that is out of range is refused rather than corrected, because a drill starts at once. */
export function StartDrillDialog({
  plan,
  proposal,
  close,
}: {
  plan: string;
  proposal: DrillProposal;
  close: () => void;
}) {
  const t = useText();
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  const [minutes, setMinutes] = useState<string | number>(proposal.minutes);
  const form = useForm(async () => navigate({ to: pathOf(await drillApi.start(plan, Number(minutes))) }), {
    inlineError: true,
  });
  const isValid = Number(minutes) >= 1 && Number(minutes) <= maxMinutes;
  const names = proposal.responders.map(({ title }) => title).join(', ');
  return (
    <FormDialog
      title={t.drill.start}
      form={form}
      disabled={proposal.obstacle !== undefined || !isValid}
      submitLabel={t.drill.start}
      onClose={close}
      onCancel={close}
    >
      {names !== '' && <div>{t.drill.explanation({ names })}</div>}
      <NumberInput
        label={t.drill.minutes}
        min={1}
        max={maxMinutes}
        clampBehavior="none"
        error={isValid ? undefined : t.drill.minutesInvalid({ max: maxMinutes })}
        allowDecimal={false}
        allowNegative={false}
        value={minutes}
        onChange={setMinutes}
        data-autofocus
      />
      {proposal.obstacle !== undefined && (
        <ToneBadge tone="risk" icon={IconAlertTriangle} label={proposal.obstacle} wrap />
      )}
    </FormDialog>
  );
}
