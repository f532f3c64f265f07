import { Button, Group } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { governanceApi, governanceQueries } from '@/bridge/governance';
import { useLanguage, useText } from '@/state/language';
import { useAction } from '@/state/useAction';
import { ConfirmButton } from '@/ui/ConfirmButton';
import type { SectionProps } from '@/records/feature';
import { PrivacyProgress } from './PrivacyProgress';

/** Shows whether a retention rule runs unattended, and lets an administrator turn that on. */
export function UnattendedRetention({ record }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const { settings, unattended } = useQuery(governanceQueries.privacyStatus(record.id)).data ?? {};
  const { mutate, isPending } = useAction((approved: string) =>
    governanceApi.setUnattended(record.id, approved, language),
  );
  return (
    <div>
      <PrivacyProgress record={record} />
      <Group mt="sm">
        {settings !== undefined && unattended !== 'on' && (
          <ConfirmButton
            key={settings}
            danger
            size="sm"
            label={t.governance.turnOnUnattended}
            message={t.governance.confirmUnattended}
            disabled={isPending}
            onConfirm={() => {
              mutate(settings);
            }}
          />
        )}
        {unattended !== undefined && (
          <Button
            variant="default"
            disabled={isPending}
            onClick={() => {
              mutate('');
            }}
          >
            {t.governance.turnOffUnattended}
          </Button>
        )}
      </Group>
    </div>
  );
}
