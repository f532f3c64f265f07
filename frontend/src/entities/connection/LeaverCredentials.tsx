import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { LeaverCredential } from '@/bridge/api.gen';
import { connectionApi, connectionQueries } from '@/bridge/connections';
import { keys } from '@/bridge/keys';
import { useText } from '@/state/language';
import { useAction } from '@/state/useAction';
import shared from '@/ui/area.module.css';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { Section } from '@/ui/page';

/**
 * Lists the credentials in use that inactive people issued, if there are any. `about` is the id of one person or of their
 * offboarding request.
 */
export function LeaverCredentials({ about = '' }: { about?: string }) {
  const messages = useText().leaverCredentials;
  const credentials = useQuery(connectionQueries.leaverCredentials(about)).data?.credentials ?? [];
  if (credentials.length === 0) return null;
  return (
    <Section title={messages.title} hint={messages.hint}>
      <ul className={shared.lines}>
        {credentials.map((credential) => (
          <CredentialLine key={credential.id} credential={credential} />
        ))}
      </ul>
    </Section>
  );
}

/** One credential, with the buttons that adopt and revoke it after confirmation. */
function CredentialLine({ credential }: { credential: LeaverCredential }) {
  const { id, label, issuer, person, suspended, revokesDevice } = credential;
  const messages = useText().leaverCredentials;
  const client = useQueryClient();
  const settle = useAction((decision: 'adopt' | 'revoke') => connectionApi.settleLeaverCredential(id, decision), {
    onSettled: () => client.invalidateQueries({ queryKey: keys.searches }),
  });
  return (
    <li>
      <div className={shared.wide}>
        <b>{label}</b>
        <div className="muted">
          {person === undefined ? messages.issuedBy({ issuer }) : messages.issuedFor({ issuer, person: person.title })}
          {suspended && ` · ${messages.suspended}`}
        </div>
      </div>
      {!suspended && (
        <ConfirmButton
          label={messages.adopt}
          message={messages.adoptWarning}
          objectName={label}
          disabled={settle.isPending}
          onConfirm={() => {
            settle.mutate('adopt');
          }}
        />
      )}
      <ConfirmButton
        danger
        label={messages.revoke}
        message={revokesDevice ? messages.revokeDeviceWarning : messages.revokeWarning}
        objectName={label}
        disabled={settle.isPending}
        onConfirm={() => {
          settle.mutate('revoke');
        }}
      />
    </li>
  );
}
