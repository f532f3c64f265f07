import { Button } from '@mantine/core';
import { IconEye } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { post } from '@/bridge/http';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { restartInterface } from '@/state/restart';
import { tourStep } from '@/state/tour';
import { useAction } from '@/state/useAction';
import { ConfirmButton } from '@/ui/ConfirmButton';
import classes from './frame.module.css';

/** Says on every screen that this is the sample, and offers to start the tour or to discard the sample. */
export function SampleBanner() {
  const t = useText();
  const isSample = useQuery(queries.setup()).data?.sample === true;
  const discard = useAction(() => post('/setup/sample/discard'), { onSuccess: restartInterface });
  if (!isSample) return null;
  return (
    <section
      className={classes.outage}
      style={{ alignItems: 'center', flexWrap: 'wrap' }}
      data-calm
      aria-label={t.setup.sampleName}
    >
      <IconEye size={16} stroke={1.5} aria-hidden />
      <span>{t.setup.sampleBanner}</span>
      <Button
        size="compact-sm"
        variant="subtle"
        onClick={() => {
          tourStep.set(0);
        }}
      >
        {t.help.takeTour}
      </Button>
      <ConfirmButton
        size="compact-sm"
        label={t.setup.discardSample}
        message={t.setup.discardQuestion}
        disabled={discard.isPending}
        onConfirm={discard.run}
      />
    </section>
  );
}
