import type { PhoneListedAsset } from '@/bridge/api.gen';
import { findByCode } from '@/lib/labelCodes';
import { useDataset } from './datasets';
import { type Action, useUnsent } from './outbox';

/** Returns a text that was entered for a new ticket or asset. */
export function enteredText({ input }: Action<'log-ticket' | 'register-asset'>, field: string): string | undefined {
  const value = input.fields[field];
  return typeof value === 'string' ? value : undefined;
}

/** Returns the assets whose registration is still in the outbox. */
export const useUnsentAssets = (): PhoneListedAsset[] =>
  useUnsent('register-asset').map((action) => ({
    id: action.record,
    tag: action.input.code,
    title: enteredText(action, 'name') ?? '',
    location: enteredText(action, 'location'),
    serial: enteredText(action, 'serial'),
    number: '',
    status: '',
  }));

/** Returns a function that finds the asset with a scanned or typed code among those on the phone. */
export function useAssetLookup({ withUnsent = true } = {}): (code: string) => PhoneListedAsset | undefined {
  const { assets = [], statuses } = useDataset('assets') ?? {};
  const unsent = useUnsentAssets();
  const isRetired = ({ status }: PhoneListedAsset) => statuses?.[status]?.phase === 'closed';
  return (code) => findByCode(withUnsent ? [...assets, ...unsent] : assets, code, isRetired);
}
