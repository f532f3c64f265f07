import { Button, TextInput } from '@mantine/core';
import { IconMapPin, IconPhone } from '@tabler/icons-react';
import { useDeferredValue } from 'react';
import { Link, useParams } from 'wouter';
import type { PhoneSite } from '@/bridge/api.gen';
import { phoneLink } from '@/lib/phoneNumbers';
import { createStore, useStore } from '@/lib/store';
import { formatAddress, mapLink } from '@/records/visits/location';
import { useText } from '@/state/language';
import { ticketsOf, useCarriedSites } from '../../carriedSites';
import { Notice, RenderedText, Row, Section } from '../../ui/layout';
import { LongList } from '../../ui/LongList';
import { Screen } from '../../ui/Screen';
import { JobFacts } from '../jobs/JobFacts';
import classes from '../jobs/jobs.module.css';
import { useWithUnsentWork } from '../jobs/useJobs';
import { useAssets } from '../stock/useStock';
import { DataFacts } from './DataFacts';
import { searchAssets, searchTickets } from './search';

/** It is kept while a ticket that was found is open. */
const typedSearch = createStore('');

/** Shows a carried site in three tabs: its open tickets, its assets, and how to get in. */
export function SiteScreen() {
  const t = useText();
  const { code = '', view = '' } = useParams();
  const site = useCarriedSites().find((carried) => carried.code === code);
  if (site === undefined)
    return (
      <Screen title={code} back="/">
        <p>{t.phoneSites.notDownloaded}</p>
      </Screen>
    );
  const queue = { key: '', label: t.phoneSites.tickets, Content: Tickets };
  const tabs = [
    queue,
    { key: 'assets', label: t.phoneSites.assets, Content: Assets },
    { key: 'access', label: t.phoneSites.access, Content: Access },
  ];
  const open = tabs.find(({ key }) => key === view) ?? queue;
  return (
    <Screen title={site.name} back="/">
      <nav className={classes.tabs} aria-label={site.name}>
        {tabs.map((tab) => (
          <Link
            key={tab.key}
            href={`/sites/${code}/${tab.key}`}
            replace
            aria-current={tab === open ? 'page' : undefined}
          >
            {tab.label}
          </Link>
        ))}
      </nav>
      <open.Content site={site} />
      <DataFacts code={code} />
    </Screen>
  );
}

function SearchField({ label }: { label: string }) {
  return (
    <TextInput
      type="search"
      aria-label={label}
      placeholder={label}
      value={useStore(typedSearch)}
      onChange={(event) => typedSearch.set(event.currentTarget.value)}
    />
  );
}

function Tickets({ site }: { site: PhoneSite }) {
  const t = useText();
  const typed = useDeferredValue(useStore(typedSearch));
  const found = searchTickets([...ticketsOf(site).values()], typed).map(useWithUnsentWork());
  // A ticket that was resolved on this phone can still be found, for a photo or a correction.
  const open = found.filter(({ statusPhase }) => statusPhase === 'open' || statusPhase === 'paused');
  return (
    <>
      <SearchField label={t.phoneSites.searchTickets} />
      <p role="status">{t.phoneSites.openCount({ count: open.length })}</p>
      <LongList items={typed.trim() === '' ? open : found}>
        {(job) => (
          <Row key={job.id} href={`/jobs/${job.id}`} title={job.title}>
            <span>{[job.contact?.name, job.place].filter(Boolean).join(' · ')}</span>
            <span className="muted">
              {job.assignee === undefined
                ? t.phoneSites.unassigned
                : t.phoneSites.assignedTo({ name: job.assignee.title })}
            </span>
            <JobFacts job={job} />
          </Row>
        )}
      </LongList>
      {site.omitted > 0 && <Notice tone="risk">{t.phoneSites.omitted({ count: site.omitted })}</Notice>}
    </>
  );
}

function Assets({ site }: { site: PhoneSite }) {
  const t = useText();
  const here = useAssets().assets.filter((asset) => asset.site === site.code);
  const found = searchAssets(here, useDeferredValue(useStore(typedSearch)));
  return (
    <>
      <SearchField label={t.phoneSites.searchAssets} />
      {found.length === 0 && <p role="status">{t.common.nothingFound}</p>}
      <LongList items={found}>
        {(asset) => (
          <Row key={asset.id} href={`/assets/${asset.id}`} title={asset.title}>
            <span>{[asset.tag ?? asset.number, asset.location, asset.user].filter(Boolean).join(' · ')}</span>
          </Row>
        )}
      </LongList>
    </>
  );
}

function Access({ site }: { site: PhoneSite }) {
  const t = useText();
  const address = formatAddress(site.address);
  const link = { component: 'a', variant: 'default', justify: 'flex-start', rel: 'noreferrer' } as const;
  return (
    <>
      {address !== '' && (
        <Button {...link} href={mapLink(address)} target="_blank" leftSection={<IconMapPin aria-hidden />}>
          {address}
        </Button>
      )}
      <Section title={t.term('Access notes')}>
        {site.accessNotesHtml === '' ? (
          <p className="muted">{t.common.noValue}</p>
        ) : (
          <RenderedText html={site.accessNotesHtml} />
        )}
      </Section>
      <Section title={t.term('Local contacts')}>
        {site.contacts.length === 0 && <p className="muted">{t.common.noValue}</p>}
        {site.contacts.map(({ person, name, phone = '', email = '' }) =>
          phone === '' ? (
            <p key={person}>{[name, email].filter(Boolean).join(' · ')}</p>
          ) : (
            <Button key={person} {...link} href={phoneLink(phone)} leftSection={<IconPhone aria-hidden />}>
              {name} · {phone}
            </Button>
          ),
        )}
      </Section>
    </>
  );
}
