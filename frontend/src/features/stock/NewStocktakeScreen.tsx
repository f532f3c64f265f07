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
import classes from './stock.module.css';

/** Asks for a location, suggesting those where assets are recorded, then creates a stock-take for it and opens it. */
export function NewStocktakeScreen() {
  const t = useText();
  const client = useQueryClient();
  const navigate = useNavigate();
  const [id] = useState(newId);
  const [place, setPlace] = useState('');
  const { data } = useQuery(queries.recordPage(['asset'], {}, 0, 1));
  const places = listLocations(data?.facets['location'] ?? []);
  const form = useForm(async () => {
    const stocktake = await api.create('stocktake', { id, fields: { location: place.trim() } });
    updateCachedRecord(client, stocktake);
    await navigate({ to: `/stocktakes/${stocktake.id}`, replace: true });
  });
  return (
    <Page title={t.stock.startStocktake} narrow>
      <p className="muted">{t.stock.stocktakeHint}</p>
      <Form form={form} className={classes.form} disabled={place.trim() === ''}>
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
