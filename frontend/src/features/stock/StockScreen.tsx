import { Button } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { RelativeTime } from '@/ui/RelativeTime';
import { Loans } from '@/entities/handover/Loans';
import { RecordLink } from '@/records/links';
import { ListButton } from '@/records/page/ListButton';
import { Page, Section } from '@/ui/page';
import { Empty, Loaded } from '@/ui/states';
import { useSiteFocus, useSiteLabel } from '@/state/siteFocus';
import classes from './stock.module.css';
import { Supplies } from './Supplies';

const maxShown = 8;

/** Shows the stock overview of supplies, loans and stock-takes, with a button that starts a stock-take. */
export function StockScreen() {
  const t = useText();
  return (
    <Page
      title={t.stock.title}
      narrow
      actions={
        <>
          <ListButton kind="asset_model" />
          <Button component={Link} to="/stocktakes/new">
            {t.stock.startStocktake}
          </Button>
        </>
      }
    >
      <Supplies />
      <Loans />
      <StocktakeList />
    </Page>
  );
}

/** Lists the first eight stock-takes and all open ones, with a button that shows the rest. */
function StocktakeList() {
  const t = useText();
  const query = useQuery(queries.stocktakes());
  const [showAll, setShowAll] = useState(false);
  const focus = useSiteFocus();
  const siteLabel = useSiteLabel();
  const stocktakes = (query.data?.stocktakes ?? []).filter(({ site }) => focus === '' || site === focus);
  const rows = stocktakes.filter((stocktake, i) => showAll || stocktake.open || i < maxShown);
  return (
    <Section title={t.stock.stocktakes}>
      <Loaded query={query} lines={2}>
        {() =>
          rows.length === 0 ? (
            <Empty compact title={t.stock.noStocktakes} />
          ) : (
            <ul className={classes.lines} aria-label={t.stock.stocktakes}>
              {rows.map((row) => (
                <li key={row.id}>
                  <span className={classes.what}>
                    <RecordLink record={{ id: row.id, kind: 'stocktake', title: row.place }} />{' '}
                    <span className="muted">{siteLabel(row.site)}</span>
                  </span>
                  <span>{row.open ? t.stock.inProgress : t.stock.finished}</span>
                  <RelativeTime at={row.begun} className="muted" />
                </li>
              ))}
            </ul>
          )
        }
      </Loaded>
      {rows.length < stocktakes.length && (
        <Button
          variant="subtle"
          onClick={() => {
            setShowAll(true);
          }}
        >
          {t.stock.olderStocktakes}
        </Button>
      )}
    </Section>
  );
}
