import { Alert, Button, Group, Stack } from '@mantine/core';
import type { APIImportStatus, ImportSample } from '@/bridge/api.gen';
import { connectionApi } from '@/bridge/connections';
import { SecretForm } from '@/entities/connection/SecretForm';
import { useText } from '@/state/language';
import { Section } from '@/ui/page';
import { Table } from '@/ui/Table';
import { useRequest } from './useRequest';

/** Takes the secret, tests the connection and shows what would become of the first tickets. */
export function ConnectionTest({ id, status }: { id: string; status: APIImportStatus }) {
  const { apiImport: messages, connections } = useText();
  const request = useRequest(id);
  const { preview, tool, hasSecret } = status;
  return (
    <Section title={messages.connection}>
      <Stack gap="sm">
        <SecretForm
          label={messages.secret}
          submitLabel={connections.store}
          has={hasSecret}
          save={(typed) => connectionApi.setSecret(id, typed)}
        />
        <Group>
          <Button
            variant={preview.state === 'passed' || status.state !== 'none' ? 'default' : 'filled'}
            disabled={!hasSecret}
            onClick={request('preview')}
          >
            {messages.test}
          </Button>
          <span role="status">
            {preview.state === 'waiting' && messages.testing({ tool })}
            {preview.state === 'passed' && messages.connected({ tool })}
          </span>
        </Group>
        {preview.error !== undefined && <Alert color="red">{preview.error}</Alert>}
        {preview.sample !== undefined && <Sample sample={preview.sample} tool={tool} />}
      </Stack>
    </Section>
  );
}

function Sample({ sample, tool }: { sample: ImportSample; tool: string }) {
  const t = useText();
  const messages = t.apiImport;
  const { total, counts, existing, refused, newPeople, newTeams, values = [] } = sample;
  if (counts.tickets === 0) return <p>{messages.noTickets}</p>;
  return (
    <>
      <p>
        {total > 0 && <b>{messages.total({ count: total })} </b>}
        {messages.sample({ ...counts })} <br />
        {messages.sampleEffects({ existing, refused, newPeople, newTeams })}
      </p>
      <Table
        label={messages.mapping}
        columns={[{ label: messages.field }, { label: tool }, { label: messages.here }]}
        rows={values.map(({ field, from, to }) => ({
          key: `${field} ${from}`,
          cells: [messages.fields[field], from, to === '' ? messages.notImported : t.term(to)],
        }))}
      />
    </>
  );
}
