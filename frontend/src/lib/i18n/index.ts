import { assets } from './areas/assets';
import { contracts } from './areas/contracts';
import { attachments } from './areas/attachments';
import { automation, recurring } from './areas/automation';
import { bundles } from './areas/bundles';
import { common, errors } from './areas/common';
import { config } from './areas/configuration';
import { care } from './areas/clusterHealth';
import { editors } from './areas/editors';
import { exchange } from './areas/exchange';
import { actions, did, fields } from './areas/fields';
import { remedies } from './areas/faults';
import { frame, palette, setup, shortcuts, unlock } from './areas/frame';
import { knowledgeCare } from './areas/knowledgeReview';
import { catalogue, knowledge } from './areas/library';
import { peerMap } from './areas/peerMap';
import { impact } from './areas/impact';
import { levels } from './areas/sla';
import { links } from './areas/links';
import { handover } from './areas/shiftHandover';
import { macros } from './areas/macros';
import { presence } from './areas/presence';
import { starterNews } from './areas/starterUpdates';
import { composerFiles } from './areas/composerFiles';
import { mentions } from './areas/mentions';
import { merging } from './areas/ticketMerge';
import { moving } from './areas/siteTransfer';
import { parts } from './areas/childTickets';
import { papers } from './areas/pdf';
import { people } from './areas/people';
import { picker } from './areas/picker';
import { problems } from './areas/problems';
import { changes } from './areas/changes';
import { meetings } from './areas/meetings';
import { continuity } from './areas/continuity';
import { plans } from './areas/plans';
import { majors } from './areas/majorIncidents';
import { serviceStatus } from './areas/serviceStatus';
import { emergencyPack } from './areas/emergencyPack';
import { cutOff } from './areas/offline';
import { monitoring } from './areas/monitoring';
import { connections } from './areas/connections';
import { notifications } from './areas/notifications';
import { figures } from './areas/reports';
import { governance } from './areas/governance';
import { help } from './areas/help';
import { periods } from './areas/periods';
import { releases } from './areas/releases';
import { sync } from './areas/sync';
import { records } from './areas/records';
import { record } from './areas/record';
import { requests } from './areas/requests';
import { removal } from './areas/erasure';
import { settings } from './areas/settings';
import { shutOut } from './areas/revocation';
import { merge } from './areas/textMerge';
import { standing } from './areas/deviceSites';
import { stock } from './areas/stock';
import { tasks } from './areas/tasks';
import { newTicket, ticket, tickets } from './areas/tickets';
import { undo } from './areas/undo';
import { visits } from './areas/visits';
import { waiting } from './areas/pendingEdits';

const areas = {
  common,
  errors,
  frame,
  palette,
  setup,
  unlock,
  shortcuts,
  records,
  requests,
  tickets,
  tasks,
  ticket,
  newTicket,
  fields,
  actions,
  did,
  catalogue,
  knowledge,
  knowledgeCare,
  impact,
  people,
  sync,
  config,
  levels,
  editors,
  automation,
  recurring,
  exchange,
  settings,
  shutOut,
  peerMap,
  bundles,
  assets,
  contracts,
  attachments,
  handover,
  macros,
  presence,
  starterNews,
  composerFiles,
  mentions,
  merging,
  moving,
  parts,
  standing,
  stock,
  care,
  remedies,
  waiting,
  merge,
  removal,
  picker,
  problems,
  changes,
  meetings,
  continuity,
  plans,
  majors,
  serviceStatus,
  emergencyPack,
  cutOff,
  monitoring,
  connections,
  notifications,
  figures,
  governance,
  help,
  periods,
  releases,
  undo,
  papers,
  visits,
  links,
  record,
};

export type Language = 'en' | 'de';
/** A text that stands where it is used, in both languages. */
export type Words = Readonly<Record<Language, string>>;
export type Catalogue = { readonly [A in keyof typeof areas]: (typeof areas)[A]['en'] };

function catalogueOf(language: Language): Catalogue {
  return Object.fromEntries(
    Object.entries(areas).map(([name, texts]) => [name, texts[language]]),
  ) as unknown as Catalogue;
}

const catalogues: Record<Language, Catalogue> = { en: catalogueOf('en'), de: catalogueOf('de') };

/** All texts of the interface in a language. */
export function textsIn(language: Language): Catalogue {
  return catalogues[language];
}

/** The language a person's system asks for, English where it asks for none that we have. */
export function systemLanguage(wanted: readonly string[]): Language {
  for (const tag of wanted) {
    const primary = tag.toLowerCase().split('-')[0];
    if (primary === 'de' || primary === 'en') return primary;
  }
  return 'en';
}

/** A field's name in the interface's language, or what the program calls it. */
export function fieldLabel(t: Catalogue, name: string, label: string): string {
  if (name === 'title' && label === 'Name') return t.common.name; // of people, teams, services: only what is written has a title
  const [, own = label, unit = ''] = /^(.+?)( \([^()]+\))?$/.exec(label) ?? [];
  return (t.fields as Record<string, string>)[name] ?? `${t.common.word(own)}${unit}`;
}

/** A field by what the program calls it within a sentence ("channel"), in the interface's language. */
export function fieldSaid(t: Catalogue, said: string): string {
  if (t === catalogues.en) return said;
  const name = Object.entries(catalogues.en.fields).find(
    ([, label]) => label.toLowerCase() === said.toLowerCase(),
  )?.[0];
  if (name !== undefined) return fieldLabel(t, name, said);
  const account = /^a name, as the table tells no more than the account (.+)$/.exec(said)?.[1];
  return account === undefined ? said : t.exchange.accountOnly(account);
}

/** What somebody did, after their name; the word that the edit carries where the catalogue has none. */
export function didLabel(t: Catalogue, action: string): string {
  return (t.did as Record<string, string>)[action] ?? action;
}

/** An action's name in the interface's language, or the word that the edit carries. */
export function actionLabel(t: Catalogue, action: string): string {
  return (t.actions as Record<string, string>)[action] ?? action;
}
