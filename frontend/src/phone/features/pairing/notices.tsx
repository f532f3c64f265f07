import { ApiError } from '@/bridge/http';
import { useText } from '@/state/language';
import { Notice } from '../../ui/layout';

/** Shows the node's reason for a refusal, or says that it did not answer. */
export function Failure({ error }: { error: unknown }) {
  const t = useText();
  if (error === undefined) return null;
  return (
    <Notice tone="bad">
      {error instanceof ApiError && error.sentence !== '' ? error.sentence : t.phonePairing.unreachable}
    </Notice>
  );
}

/** Only iOS has `navigator.standalone`. An app on its Home Screen does not share the browser's storage. */
export function InstallFirst() {
  const t = useText();
  if (!('standalone' in navigator) || navigator.standalone !== false) return null;
  return <Notice tone="busy">{t.phonePairing.installFirst}</Notice>;
}
