import { Button, Group, Stack } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { post } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { useText } from '@/state/language';
import { useAction } from '@/state/useAction';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { Section } from '@/ui/page';
import { Secret } from '@/ui/Secret';

/** Creates, replaces or revokes the token with which Prometheus reads the nodes' metrics. A new token is shown once. */
export function MetricsToken({ exists }: { exists: boolean }) {
  const t = useText();
  const client = useQueryClient();
  const request = useAction(
    (action: 'create' | 'revoke') => (action === 'create' ? post('/health/token') : post('/health/token/revoke')),
    { onSuccess: () => client.invalidateQueries({ queryKey: keys.nodeHealth }) },
  );
  const create = () => {
    request.mutate('create');
  };
  const revoke = () => {
    request.mutate('revoke');
  };
  const token = request.data?.token ?? '';
  return (
    <Section title={t.nodeHealth.metrics} hint={t.nodeHealth.metricsHint}>
      <Stack gap="xs">
        {token !== '' && (
          <>
            <Secret label={t.nodeHealth.token} value={token} />
            <span className="muted">{t.nodeHealth.shownOnce}</span>
          </>
        )}
        <Group gap="xs">
          {exists ? (
            <>
              <ConfirmButton label={t.nodeHealth.replaceToken} message={t.nodeHealth.tokenEnds} onConfirm={create} />
              <ConfirmButton
                label={t.nodeHealth.revokeToken}
                message={t.nodeHealth.tokenEnds}
                onConfirm={revoke}
                danger
              />
            </>
          ) : (
            <Button variant="default" size="xs" disabled={request.isPending} onClick={create}>
              {t.nodeHealth.createToken}
            </Button>
          )}
        </Group>
      </Stack>
    </Section>
  );
}
