import type { Choice, Meta, Ref } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { sharedQuery } from './sharedQuery';

/** Returns the server's metadata, such as the current user, their permissions and the field choices; undefined while loading. */
export const useMeta = sharedQuery(queries.meta());

const useMe = sharedQuery(queries.me());

/** The current user. */
export function useMyself(): Ref | null {
  return useMe()?.person ?? null;
}

/** Whether the user's roles allow an action. True while that is unknown, because the Raft leader enforces it anyway. */
export function useMay(action: string): boolean {
  return useMe()?.may[action] ?? true;
}

/** The choices of a field of a kind. */
export function choicesOf(meta: Meta | undefined, kind: string, field: string): Choice[] {
  return meta?.kinds.find((one) => one.name === kind)?.fields.find((one) => one.name === field)?.choices ?? [];
}

/** Returns the kind that a reference field points to. If `meta` does not say, it is guessed from the field's name. */
export function targetOf(meta: Meta | undefined, kind: string, field: string): string {
  const found = meta?.kinds.find((one) => one.name === kind)?.fields.find((one) => one.name === field)?.target;
  return found ?? guessTarget(field);
}

/** Guesses the kind that a reference points to from the field's name, defaulting to person. */
function guessTarget(field: string): string {
  if (field === 'team') return 'team';
  if (field === 'service' || field === 'services' || field === 'depends_on') return 'service';
  if (field === 'site') return 'site';
  return 'person';
}
