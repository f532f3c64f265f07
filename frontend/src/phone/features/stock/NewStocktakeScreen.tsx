import { Button, TextInput, UnstyledButton } from '@mantine/core';
import { useMemo, useState } from 'react';
import { listLocations } from '@/entities/stock/locations';
import { containsText } from '@/lib/collation';
import { useText } from '@/state/language';
import { useCarriedSites } from '../../carriedSites';
import { useDataset } from '../../datasets';
import { useDraft } from '../../drafts';
import { Buttons } from '../../ui/layout';
import { LongList } from '../../ui/LongList';
import { Screen } from '../../ui/Screen';
import { useStartRound } from './useStock';

const draftKey = 'stocktake/location';

/** Asks for a location, suggesting those where assets are recorded, and starts a stock-take there. */
export function NewStocktakeScreen() {
  const t = useText();
  const assets = useDataset('assets')?.assets;
  const sites = useCarriedSites();
  const [site, setSite] = useState(useDataset('sites')?.home);
  const locations = useMemo(
    () =>
      listLocations(
        (assets ?? []).filter((asset) => asset.site === site).map(({ location = '' }) => ({ key: location, count: 1 })),
      ),
    [assets, site],
  );
  const [typed, setTyped] = useDraft(draftKey);
  const place = typed.trim();
  const startRound = useStartRound();
  return (
    <Screen title={t.stock.startStocktake} back="/scan">
      {sites.some(({ code }) => code !== site) && (
        <Buttons>
          {sites.map(({ code, name }) => (
            <Button
              key={code}
              variant={code === site ? 'filled' : 'default'}
              aria-pressed={code === site}
              onClick={() => setSite(code)}
            >
              {name}
            </Button>
          ))}
        </Buttons>
      )}
      <TextInput
        label={t.stock.where}
        description={t.stock.whereHint}
        maxLength={200}
        value={typed}
        onChange={(event) => setTyped(event.currentTarget.value)}
      />
      <Button disabled={place === ''} onClick={() => void startRound({ place, site }, [draftKey])}>
        {t.stock.begin}
      </Button>
      <LongList items={locations.filter(({ name }) => containsText(name, place))}>
        {({ name, devices }) => (
          <li key={name}>
            <UnstyledButton w="100%" mih={56} p="sm" onClick={() => setTyped(name)}>
              <b>{name}</b> <span className="muted">{t.stock.devicesThere({ count: devices })}</span>
            </UnstyledButton>
          </li>
        )}
      </LongList>
    </Screen>
  );
}
