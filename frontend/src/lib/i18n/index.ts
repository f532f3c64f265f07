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
/** A text in both languages, defined where it is used instead of in the catalogue. */
export type LocalisedText = Readonly<Record<Language, string>>;
export type Catalogue = { readonly [A in keyof typeof areas]: (typeof areas)[A]['en'] };

/** Collects every area's texts in one language. */
function catalogueOf(language: Language): Catalogue {
  return Object.fromEntries(
    Object.entries(areas).map(([name, texts]) => [name, texts[language]]),
  ) as unknown as Catalogue;
}

const catalogues: Record<Language, Catalogue> = { en: catalogueOf('en'), de: catalogueOf('de') };

/** Returns the message catalogue of a language. */
export function textsIn(language: Language): Catalogue {
  return catalogues[language];
}

/** Returns the first supported language among the system's preferences, or English. */
export function systemLanguage(wanted: readonly string[]): Language {
  for (const tag of wanted) {
    const primary = tag.toLowerCase().split('-')[0];
    if (primary === 'de' || primary === 'en') return primary;
  }
  return 'en';
}

/** Returns a field's translated label, falling back to the server's label. */
export function fieldLabel(t: Catalogue, name: string, label: string): string {
  if (name === 'title' && label === 'Name') return t.common.name; // people, teams and services have a name instead of a title
  const [, own = label, unit = ''] = /^(.+?)( \([^()]+\))?$/.exec(label) ?? [];
  return (t.fields as Record<string, string>)[name] ?? `${t.common.word(own)}${unit}`;
}

/** Translates a field name as it appears inside a server message, such as "channel". */
export function translateFieldName(t: Catalogue, phrase: string): string {
  if (t === catalogues.en) return phrase;
  const name = Object.entries(catalogues.en.fields).find(
    ([, label]) => label.toLowerCase() === phrase.toLowerCase(),
  )?.[0];
  if (name !== undefined) return fieldLabel(t, name, phrase);
  const account = /^a name, as the table tells no more than the account (.+)$/.exec(phrase)?.[1];
  return account === undefined ? phrase : t.exchange.accountOnly(account);
}

/** Returns the past-tense phrase for an action, to follow its author's name. Unknown actions are returned unchanged. */
export function pastActionLabel(t: Catalogue, action: string): string {
  return (t.did as Record<string, string>)[action] ?? action;
}

/** Returns an action's translated name. Unknown actions are returned unchanged. */
export function actionLabel(t: Catalogue, action: string): string {
  return (t.actions as Record<string, string>)[action] ?? action;
}
