import { setExpectedUser } from '@/bridge/http';
import { pairingApi, type PairingState } from '@/bridge/phonePairing';
import { loadStored, stored } from '../../database';
import { connection } from '../../sync';
import { syncNow, withoutSync } from '../../syncSchedule';
import { wipe } from '../../wipe';

/** Runs a step of pairing between two syncs, in the name of the person whose work the phone holds. It syncs if the phone is then paired. */
async function runStep(step: () => Promise<PairingState>): Promise<PairingState> {
  const state = await withoutSync(async () => {
    await loadStored();
    setExpectedUser(stored.get().session?.person.id ?? '');
    return step();
  });
  if (state.paired) {
    connection.set({ state: 'unknown' });
    void syncNow();
  }
  return state;
}

export const startPairing = (token: string): Promise<PairingState> => runStep(() => pairingApi.start(token));

export const finishPairing = (token: string, name: string): Promise<PairingState> =>
  runStep(() => pairingApi.finish(token, name));

/** Revokes and wipes the phone. Only the node can delete the cookie, so nothing is wiped without a connection. */
export const unpair = (): Promise<void> =>
  withoutSync(async () => {
    await pairingApi.unpair();
    await wipe();
    connection.set({ state: 'signedOut' });
  });
