import { IconBuilding } from '@tabler/icons-react';
import { useStore } from '@/lib/store';
import { useText } from '@/state/language';
import { chosenSites } from '../../carriedSites';
import { stored } from '../../database';
import { useDataset } from '../../datasets';
import { Row, Rows } from '../../ui/layout';

/** Links to the carried sites. It needs none of their data, which the start of the app leaves for later. */
export function SitesSection() {
  const t = useText();
  const chosen = chosenSites(useStore(stored));
  const sites = useDataset('sites')?.sites.filter(({ code }) => chosen.includes(code)) ?? [];
  if (sites.length === 0) return null;
  return (
    <Rows>
      {sites.map(({ code, name }) => (
        <Row key={code} href={`/sites/${code}`} icon={IconBuilding} title={name}>
          <span className="muted">{t.phoneSites.everything}</span>
        </Row>
      ))}
    </Rows>
  );
}
