import type { CountedAssets } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { AssetSummary } from './DiscrepancyRow';
import classes from './stock.module.css';

/** Lists the assets found at their recorded location. The list is collapsed because they need no action. */
export function ConfirmedAssets({ found }: { found: CountedAssets }) {
  const t = useText();
  if (found.total === 0) return null;
  return (
    <details className={classes.group}>
      <summary>
        {t.stock.found} <span className="muted num">{found.total}</span>
      </summary>
      <ul className={classes.lines} aria-label={t.stock.found}>
        {found.assets.map((asset) => (
          <li key={asset.id}>
            <AssetSummary asset={asset} />
          </li>
        ))}
      </ul>
      {found.total > found.assets.length && (
        <p className="faint">{t.stock.more({ count: found.total - found.assets.length })}</p>
      )}
    </details>
  );
}
