import { administration } from '@/features/administration/feature';
import { asset } from '@/features/asset/feature';
import { catalogue } from '@/features/catalogue/feature';
import { change } from '@/features/change/feature';
import { checklist } from '@/features/checklist/feature';
import { config } from '@/features/config/feature';
import { continuity } from '@/features/continuity/feature';
import { contract } from '@/features/contract/feature';
import { discovery } from '@/features/discovery/feature';
import { exchange } from '@/features/exchange/feature';
import { impact } from '@/features/impact/feature';
import { jobs } from '@/features/jobs/feature';
import { knowledge } from '@/features/knowledge/feature';
import { maintenance } from '@/features/maintenance/feature';
import { major } from '@/features/major/feature';
import { meeting } from '@/features/meeting/feature';
import { connection } from '@/features/connection/feature';
import { reporting } from '@/features/reports/feature';
import { governance } from '@/features/governance/feature';
import { manual } from '@/features/manual/feature';
import { migration } from '@/features/migration/feature';
import { monitoring } from '@/features/monitoring/feature';
import { newTicket } from '@/features/newticket/feature';
import { outage } from '@/features/outage/feature';
import { people } from '@/features/people/feature';
import { plan } from '@/features/plan/feature';
import { problem } from '@/features/problem/feature';
import { release } from '@/features/release/feature';
import { settings } from '@/features/settings/feature';
import { staffAlert } from '@/features/staffalert/feature';
import { stock } from '@/features/stock/feature';
import { sync } from '@/features/sync/feature';
import { task } from '@/features/task/feature';
import { ticket } from '@/features/ticket/feature';
import { tickets } from '@/features/tickets/feature';
import { work } from '@/features/work/feature';
import type { Feature, NavEntry } from '@/records/feature';
import { genericScreens } from '@/records/page/screens';

/**
 * All features, in sidebar order. Routes, the sidebar, the New menu, the palette, shortcuts, record links and the importable kinds are
 * derived from them, so a new screen only needs its folder and a line here. Kinds that no feature registers get the generic list, page and
 * form.
 */
export const features: readonly Feature[] = [
  work,
  jobs,
  tickets,
  ticket,
  newTicket,
  task,
  problem,
  change,
  meeting,
  release,
  asset,
  stock,
  maintenance,
  contract,
  discovery,
  impact,
  monitoring,
  knowledge,
  continuity,
  plan,
  major,
  staffAlert,
  outage,
  catalogue,
  governance,
  reporting,
  checklist,
  people,
  config,
  connection,
  exchange,
  migration,
  sync,
  administration(() => navEntries),
  manual,
  settings,
];

/** Returns one sort of the features' entries, each with the conditions of its feature. */
const entriesOf = (sort: 'navEntries' | 'paletteEntries'): NavEntry[] =>
  features.flatMap(({ module, needs, [sort]: entries = [] }) =>
    entries.map((entry) => ({ ...(module && { module }), ...(needs && { needs }), ...entry })),
  );

export const navEntries = entriesOf('navEntries');
export const queues = features.flatMap((feature) => feature.queues ?? []);
export const secondaryNavEntries = entriesOf('paletteEntries');
export const kindConfigs = features.flatMap((feature) => feature.kinds ?? []);
export const screens = [...features.flatMap((feature) => feature.screens ?? []), ...genericScreens];
export const prerenderedScreens = screens.filter(({ prerender }) => prerender);
