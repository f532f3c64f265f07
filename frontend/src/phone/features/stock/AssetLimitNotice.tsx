import { useText } from '@/state/language';
import { useDataset } from '../../datasets';
import { Notice } from '../../ui/layout';

/** Warns if the phone holds only some of the person's assets. */
export function AssetLimitNotice() {
  const t = useText();
  const { assets = [], total = 0 } = useDataset('assets') ?? {};
  return (
    total > assets.length && <Notice tone="risk">{t.phoneStock.assetsCut({ shown: assets.length, total })}</Notice>
  );
}
