import { Autocomplete } from '@mantine/core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { api } from '@/bridge/api';
import { queries } from '@/bridge/queries';
import { newId } from '@/lib/ids';
import { updateCachedRecord } from '@/state/edits';
import { useText } from '@/state/language';
import { Page } from '@/ui/page';
import { listLocations } from '@/entities/stock/locations';
import { Form, SubmitButton, useForm } from '@/ui/Form';
import { useMeta } from '@/state/metadata';
import { useSiteFocus } from '@/state/siteFocus';
import { Select } from '@/ui/inputs/Select';
import classes from './stock.module.css';

/** Asks for a location, suggesting those where assets are recorded, then creates a stock-take for it and opens it. */
export function NewStocktakeScreen() {
  const t = useText();
  const client = useQueryClient();
  const navigate = useNavigate();
  const [id] = useState(newId);
  const [place, setPlace] = useState('');
  const meta = useMeta();
  const sites = (meta?.sites ?? []).filter(({ code }) => !meta?.missingSites?.some((missing) => missing.code === code));
  const home = useQuery(queries.me()).data?.site ?? '';
  const [chosen, setChosen] = useState(useSiteFocus());
  const site = chosen || home;
  const { data } = useQuery(queries.recordPage(['asset'], sites.length > 1 ? { filter: [`site:${site}`] } : {}, 0, 1));
  const places = listLocations(data?.facets['location'] ?? []);
  const form = useForm(async () => {
    const stocktake = await api.create('stocktake', { id, site, fields: { location: place.trim() } });
    updateCachedRecord(client, stocktake);
    await navigate({ to: `/stocktakes/${stocktake.id}`, replace: true });
  });
  return (
    <Page title={t.stock.startStocktake} narrow>
      <p className="muted">{t.stock.stocktakeHint}</p>
      <Form form={form} className={classes.form} disabled={place.trim() === ''}>
        {sites.length > 1 && (
          <Select
            size="md"
            label={t.tickets.site}
            value={site}
            onChange={setChosen}
            data={sites.map(({ code, name }) => ({ value: code, label: name }))}
          />
        )}
        <Autocomplete
          size="md"
          label={t.stock.where}
          description={t.stock.whereHint}
          data={places.map(({ name }) => name)}
          renderOption={({ option }) => (
            <>
              {option.value}
              <span className="muted">
                {t.stock.devicesThere({ count: places.find(({ name }) => name === option.value)?.devices ?? 0 })}
              </span>
            </>
          )}
          maxLength={200}
          value={place}
          onChange={setPlace}
          autoFocus
        />
        <SubmitButton size="md">{t.stock.begin}</SubmitButton>
      </Form>
    </Page>
  );
}
