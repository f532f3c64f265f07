import { Button, Stack } from '@mantine/core';
import { apiBase } from '@/bridge/http';
import { createSourceToken } from '@/bridge/monitoring';
import { useText } from '@/state/language';
import { useAction } from '@/state/useAction';
import { ConfirmButton } from '@/ui/ConfirmButton';
import type { SectionProps } from '@/records/feature';
import { Section } from '@/ui/page';
import { fieldNamed } from '@/records/page/RecordPage';
import { Secret } from '@/ui/Secret';
import { ZabbixDownload } from './ZabbixDownload';

/**
 * Shows the URL path to which a monitoring tool sends alerts, with a button that generates the source's token or, after confirmation,
 * replaces it. The token is shown only once.
 */
export function SourceSetup({ record }: SectionProps) {
  const t = useText();
  const messages = t.monitoring;
  const createToken = useAction(() => createSourceToken(record.id), { gcTime: 0 });
  const token = fieldNamed(record, 'source_token');
  const generate = () => {
    createToken.mutate();
  };
  return (
    <Section title={messages.connect}>
      <Stack gap="xs">
        <span>{messages.connectHint}</span>
        <Secret label={messages.path} value={`${apiBase}/intake/alerts/${record.id}`} />
        {createToken.data !== undefined && (
          <>
            <span>{messages.shownOnce}</span>
            <Secret label={t.fields.source_token} value={createToken.data.token} />
          </>
        )}
        {createToken.data === undefined && token?.readOnly !== true && (
          <div>
            {token?.seen.length === 0 ? (
              <Button disabled={createToken.isPending} onClick={generate}>
                {messages.generateToken}
              </Button>
            ) : (
              <ConfirmButton label={messages.newToken} message={messages.newTokenWarning} onConfirm={generate} />
            )}
          </div>
        )}
        <div>
          <ZabbixDownload source={record.id} />
        </div>
      </Stack>
    </Section>
  );
}
