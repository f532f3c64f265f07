import type { PhoneListedAsset } from '@/bridge/api.gen';
import { findByCode } from '@/lib/labelCodes';
import { useDataset } from './datasets';

/** Returns a function that finds the asset with a scanned or typed code among those on the phone. */
export function useAssetLookup(): (code: string) => PhoneListedAsset | undefined {
  const list = useDataset('assets');
  return (code) => list && findByCode(list.assets, code, ({ status }) => list.statuses[status]?.phase === 'closed');
}
