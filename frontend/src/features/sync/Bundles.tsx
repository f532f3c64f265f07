import { Button } from '@mantine/core';
import { IconUsb } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { BundleInfo } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { RelativeTime } from '@/ui/RelativeTime';
import { Section } from '@/ui/page';
import { TextButton } from '@/ui/buttons';
import { bundleAuthor } from './bundleText';
import { ImportBundle } from './ImportBundle';
import classes from './sync.module.css';
import { ExportBundle } from './ExportBundle';

/** Exports and imports offline bundles, for syncing without a network, and lists bundles with missing parts. */
export function Bundles({ ownDeviceId }: { ownDeviceId: string }) {
  const t = useText();
  const [open, setOpen] = useState<'write' | 'read' | null>(null);
  const query = useQuery(queries.incompleteBundles());
  const incomplete = query.data?.bundles ?? [];
  const close = () => {
    setOpen(null);
  };
  return (
    <Section title={t.bundles.title}>
      <p className={classes.intro}>{t.bundles.hint}</p>
      <div className={classes.buttons}>
        <Button
          variant="default"
          leftSection={<IconUsb size={16} stroke={1.5} aria-hidden />}
          onClick={() => {
            setOpen('write');
          }}
        >
          {t.bundles.write}
        </Button>
        <Button
          variant="default"
          onClick={() => {
            setOpen('read');
          }}
        >
          {t.bundles.read}
        </Button>
      </div>
      {incomplete.length > 0 && (
        <>
          <h3 className={classes.subhead}>{t.bundles.incompleteTitle}</h3>
          <ul className={classes.plainList}>
            {incomplete.map((info) => (
              <IncompleteBundle key={info.bundle} info={info} />
            ))}
          </ul>
        </>
      )}
      <ExportBundle opened={open === 'write'} ownDeviceId={ownDeviceId} close={close} />
      <ImportBundle opened={open === 'read'} close={close} />
    </Section>
  );
}

/** Shows a partly imported bundle and its missing parts, with a button that discards it. */
function IncompleteBundle({ info }: { info: BundleInfo }) {
  const t = useText();
  const client = useQueryClient();
  const discard = () => {
    api
      .discardBundle(info.bundle)
      .then(() => client.invalidateQueries({ queryKey: keys.incompleteBundles }), toastError);
  };
  return (
    <li>
      <span>
        <b>{t.bundles.from({ device: bundleAuthor(info) })}</b>{' '}
        <span className="muted">
          <RelativeTime at={info.made} />
        </span>{' '}
        ·{' '}
        {t.bundles.missing({
          count: (info.missing ?? []).length,
          parts: t.list((info.missing ?? []).map(String)),
          total: info.parts,
        })}
      </span>
      <TextButton neutral onClick={discard} aria-label={t.bundles.discardFor({ device: bundleAuthor(info) })}>
        {t.bundles.discard}
      </TextButton>
    </li>
  );
}
