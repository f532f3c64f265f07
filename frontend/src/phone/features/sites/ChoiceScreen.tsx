import { Checkbox, Group } from '@mantine/core';
import { useStore } from '@/lib/store';
import { useText } from '@/state/language';
import { chooseSite, chosenSites } from '../../carriedSites';
import { stored } from '../../database';
import { useDataset } from '../../datasets';
import { syncNow } from '../../syncSchedule';
import { LongList } from '../../ui/LongList';
import { Screen } from '../../ui/Screen';
import { DataFacts } from './DataFacts';

/** Lets the person tick the sites whose open work the phone carries. */
export function ChoiceScreen() {
  const t = useText();
  const chosen = chosenSites(useStore(stored));
  const sites = useDataset('sites')?.sites ?? [];
  return (
    <Screen title={t.phoneSites.title} back="/more">
      <p className="muted">{sites.length === 0 ? t.phoneSites.none : t.phoneSites.chooseHint}</p>
      <LongList items={sites}>
        {({ code, name }) => (
          <li key={code}>
            <Group component="label" wrap="nowrap" p="sm">
              <Checkbox
                checked={chosen.includes(code)}
                onChange={(event) => void chooseSite(code, event.currentTarget.checked).then(syncNow)}
              />
              <div>
                <b>{name}</b>
                {chosen.includes(code) && <DataFacts code={code} />}
              </div>
            </Group>
          </li>
        )}
      </LongList>
    </Screen>
  );
}
