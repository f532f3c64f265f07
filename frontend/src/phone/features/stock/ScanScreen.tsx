import { Button } from '@mantine/core';
import { useState } from 'react';
import { Link, useLocation } from 'wouter';
import { useText } from '@/state/language';
import { useAssetLookup } from '../../assetLookup';
import { useDataset } from '../../datasets';
import { Notice, Row, Rows, Section } from '../../ui/layout';
import { ScanField } from '../../ui/ScanField';
import { Screen } from '../../ui/Screen';
import { LogButtons } from '../logging/LogButtons';
import { AssetLimitNotice } from './AssetLimitNotice';
import { tally } from './tally';
import { useAssets, useStocktakes } from './useStock';

/** Opens the asset whose label is scanned, and lists the stock-takes. */
export function ScanScreen() {
  const t = useText();
  const [, navigate] = useLocation();
  const lookUp = useAssetLookup();
  const [unknown, setUnknown] = useState<string>();
  const open = (code: string) => {
    const asset = lookUp(code);
    if (asset === undefined) setUnknown(code);
    else navigate(`/assets/${asset.id}`);
  };
  return (
    <Screen title={t.phoneStock.scan}>
      {unknown !== undefined && (
        <>
          <Notice tone="bad">{t.phoneStock.noSuchAsset({ code: unknown })}</Notice>
          <LogButtons code={unknown} />
        </>
      )}
      <ScanField onScan={open} />
      <AssetLimitNotice />
      <Stocktakes />
    </Screen>
  );
}

function Stocktakes() {
  const t = useText();
  const { mayCount = false, hasMore = false } = useDataset('stocktakes') ?? {};
  const assets = useAssets();
  const stocktakes = useStocktakes().filter(({ rounds }) => rounds.some(({ open }) => open));
  return (
    <Section title={t.stock.stocktakes}>
      {stocktakes.length === 0 && <p className="muted">{t.stock.noStocktakes}</p>}
      <Rows>
        {stocktakes.map((stocktake) => {
          const id = stocktake.rounds[0]?.id ?? '';
          return (
            <Row key={id} href={`/scan/stocktakes/${id}`} title={stocktake.place}>
              {t.stock.seenOf(tally(stocktake, assets).progress)}
            </Row>
          );
        })}
      </Rows>
      {hasMore && <p className="muted">{t.phoneStock.stocktakesCut}</p>}
      {mayCount && (
        <Button component={Link} href="/scan/stocktakes/new" variant="default">
          {t.stock.startStocktake}
        </Button>
      )}
    </Section>
  );
}
