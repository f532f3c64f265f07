import { Button } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import type { AssetAttribute, AssetInventory, RecordDetail } from '@/bridge/api.gen';
import { post } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { type Catalogue, lookUp } from '@/lib/i18n';
import { formatNumber } from '@/lib/numbers';
import { formatDateOrTime } from '@/lib/time';
import { useKind } from '@/records/kinds';
import { useLanguage, useText } from '@/state/language';
import { toast } from '@/state/toasts';
import { useAction } from '@/state/useAction';
import { RelativeTime } from '@/ui/RelativeTime';
import classes from './inventory.module.css';
import { InventoryTable, Observation } from './InventoryTable';

function displayValue(t: Catalogue, language: string, type: string, value: string): string {
  if (value === '') return '–';
  if (type === 'flag') return value === 'true' ? t.common.yes : t.common.no;
  if (type === 'instant') return formatDateOrTime(new Date(value), language);
  if (type === 'money') return formatNumber(Math.round(Number(value) * 100), language, 2);
  return type === 'choice' ? t.term(value) : value;
}

/** Lists the source and age of each attribute. Renders nothing for an asset that only people have edited. */
export function AttributeSources({ record, inventory }: { record: RecordDetail; inventory: AssetInventory }) {
  const t = useText();
  const texts = t.inventory;
  if (inventory.sources.length === 0 && inventory.attributes.every(({ source }) => source === 'manual')) return null;
  return (
    <InventoryTable
      title={texts.dataSources}
      columns={[texts.attribute, texts.value, texts.source, texts.updated].map((label) => ({ label }))}
      rows={inventory.attributes.map((attribute) => [
        t.term(attribute.label),
        <Values key="values" record={record} attribute={attribute} />,
        attribute.by?.title === undefined
          ? (lookUp(texts.sources, attribute.source) ?? attribute.source)
          : texts.enteredBy({ name: attribute.by.title }),
        attribute.source === '' ? null : <RelativeTime key="age" at={attribute.at} />,
      ])}
    />
  );
}

/** Shows an attribute's value and the differing ones that sources report, with a button to adopt the one that has precedence. */
function Values({ record, attribute }: { record: RecordDetail; attribute: AssetAttribute }) {
  const t = useText();
  const language = useLanguage();
  const client = useQueryClient();
  const mayEdit = useKind(record.kind).detail?.may.edit === true && !record.archived;
  const name = t.term(attribute.label);
  const adoption = useAction(
    () => post('/assets/{id}/adopt', { path: { id: record.id }, body: { field: attribute.field } }),
    {
      onSuccess: async () => {
        await client.invalidateQueries({ queryKey: keys.record(record.id) });
        toast({ tone: 'good', message: t.inventory.adopted({ name }) });
      },
    },
  );
  return (
    <>
      {displayValue(t, language, attribute.type, attribute.value)}
      {attribute.differing?.map((other) => (
        <div key={other.source} className={classes.differing}>
          <span>{t.inventory.reported({ value: displayValue(t, language, attribute.type, other.value) })}</span>
          <span className="muted">
            <Observation of={other} />
          </span>
          {other.adoptable && mayEdit && (
            <Button
              size="compact-sm"
              variant="default"
              aria-label={t.inventory.adoptFor({ name })}
              loading={adoption.isPending}
              onClick={adoption.run}
            >
              {t.inventory.adopt}
            </Button>
          )}
        </div>
      ))}
    </>
  );
}
