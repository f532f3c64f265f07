import { Button, Stack } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { apiBase } from '@/bridge/http';
import { createSourceToken } from '@/bridge/monitoring';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { ConfirmButton } from '@/ui/ConfirmButton';
import type { SectionProps } from '@/records/feature';
import { Section } from '@/ui/page';
import { fieldNamed } from '@/records/page/RecordPage';
import { Secret } from '@/ui/Secret';

/** What a monitoring tool has to be told. */
export function Connecting({ record }: SectionProps) {
  const t = useText();
  const words = t.monitoring;
  const making = useMutation({ mutationFn: () => createSourceToken(record.id), onError: toastError, gcTime: 0 });
  const token = fieldNamed(record, 'source_token');
  const make = () => {
    making.mutate();
  };
  return (
    <Section title={words.connect}>
      <Stack gap="xs">
        <span>{words.connectHint}</span>
        <Secret label={words.path} value={`${apiBase}/intake/alerts/${record.id}`} />
        {making.data !== undefined && (
          <>
            <span>{words.shownOnce}</span>
            <Secret label={t.fields.source_token} value={making.data.token} />
          </>
        )}
        {making.data === undefined && token?.readOnly !== true && (
          <div>
            {token?.seen.length === 0 ? (
              <Button disabled={making.isPending} onClick={make}>
                {words.makeToken}
              </Button>
            ) : (
              <ConfirmButton label={words.newToken} sentence={words.voids} onConfirm={make} />
            )}
          </div>
        )}
      </Stack>
    </Section>
  );
}
