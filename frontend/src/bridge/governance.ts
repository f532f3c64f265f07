import type { Language } from '@/lib/i18n';
import { liveQuery } from './liveQuery';
import type { ErasureTarget } from './api.gen';
import { type BodyOf, get, post, urlOf } from './http';
import { keys } from './keys';
import type { Mutation } from './types';

const always = () => true;

/** The start of the query key of the Statement of Applicability. */
export const soaKey = [...keys.searches, '/soa'];

/** The options for exporting the Statement of Applicability, a framework's coverage or the risk register. */
export interface DocumentQuery {
  format: 'pdf' | 'xlsx' | 'csv';
  language: Language;
  restricted: boolean;
}

export const governanceQueries = {
  heatMap: () => liveQuery('/risks', {}),
  risk: (id: string) => liveQuery('/risks/{id}', { path: { id } }),
  controls: (language: Language, of = '') => liveQuery('/controls', { query: { language, of } }, always),
  control: (id: string, language: Language) => liveQuery('/controls/{id}', { path: { id }, query: { language } }),
  coverage: (name: string, language: Language) =>
    liveQuery('/coverage/{name}', { path: { name }, query: { language } }),
  soa: (language: Language) => liveQuery('/soa', { query: { language } }),
  review: (id: string) => liveQuery('/access-reviews/{id}', { path: { id } }),
  audit: (id: string) => liveQuery('/audits/{id}', { path: { id } }),
  privacyStatus: (id: string) => liveQuery('/privacy-status/{id}', { path: { id } }),
  policy: (id: string) => liveQuery('/policies/{id}', { path: { id } }),
};

export const governanceApi = {
  /** Edits an entry of the Statement of Applicability, or with '' the statement itself, and creates its record if necessary. */
  editSoa: (requirement: string, changes: Mutation[]) => post('/soa/changes', { body: { requirement, changes } }),
  answer: (id: string, body: BodyOf<'/access-reviews/{id}/answers'>) =>
    post('/access-reviews/{id}/answers', { path: { id }, body }),
  /** Publishes a policy's draft as a new version. */
  publish: (id: string) => post('/policies/{id}/versions', { path: { id } }),
  /** Records that the user has read a version of a policy. */
  confirm: (id: string, version: string) => post('/policies/{id}/readings', { path: { id }, body: { version } }),
  // These two scan all records, so they run on request instead of after every edit.
  findPersonalData: (person: string, also: string[], language: Language) =>
    get('/personal-data', { query: { person, also, language } }),
  dryRunRetentionRule: (id: string) => get('/retention-rules/{id}/run', { path: { id } }),
  runRetentionRule: (id: string, records: string[], language: Language) =>
    post('/retention-rules/{id}/run', { path: { id }, body: { records }, query: { language } }),
  /** Turns unattended runs on for the settings from the rule's status, or off with ''. */
  setUnattended: (id: string, settings: string, language: Language) =>
    post('/retention-rules/{id}/unattended', { path: { id }, body: { settings }, query: { language } }),
  openPrivacyRequest: (body: BodyOf<'/privacy-requests'>, language: Language) =>
    post('/privacy-requests', { body, query: { language } }),
  findTaskMatches: (id: string, language: Language) =>
    get('/privacy-tasks/{id}/matches', { path: { id }, query: { language } }),
  eraseTaskMatches: (id: string, places: ErasureTarget[]) =>
    post('/privacy-tasks/{id}/removals', { path: { id }, body: { places } }),
  /** Erases data permanently, and returns the targets that are left. */
  erase: (places: ErasureTarget[], why: string) => post('/removals', { body: { places, why } }),
};

/** The addresses of downloads. */
export const governanceFiles = {
  soa: (query: DocumentQuery) => urlOf('/soa/file', { query }),
  coverage: (name: string, query: DocumentQuery) => urlOf('/coverage/{name}/file', { path: { name }, query }),
  riskRegister: (query: DocumentQuery) => urlOf('/risk-register/file', { query }),
  pack: (id: string, language: Language, restricted: boolean) =>
    urlOf('/audits/{id}/pack', { path: { id }, query: { language, restricted } }),
  privacyTask: (id: string, language: Language) =>
    urlOf('/privacy-tasks/{id}/file', { path: { id }, query: { language } }),
  person: (person: string, also: string[], language: Language) =>
    urlOf('/personal-data/file', { query: { person, also, language } }),
};
