import { asking } from './asking';
import type { Described } from './described';
import { addressOf, call, to } from './http';

const always = () => true;

export const governanceQueries = {
  heatMap: () => asking<Described<'HeatMap'>>('/risks'),
  risk: (id: string) => asking<Described<'RatedRisk'>>('/risks/{id}', id),
  controls: (language: string, of = '') => asking<Described<'ControlList'>>('/controls', '', { language, of }, always),
  control: (id: string, language: string) => asking<Described<'ControlView'>>('/controls/{id}', id, { language }),
  coverage: (name: string, language: string) =>
    asking<Described<'FrameworkCoverage'>>('/coverage/{name}', name, { language }),
  review: (id: string) => asking<Described<'AccessReview'>>('/access-reviews/{id}', id),
  audit: (id: string) => asking<Described<'AuditView'>>('/audits/{id}', id),
  policy: (id: string) => asking<Described<'PolicyView'>>('/policies/{id}', id),
};

export const governanceApi = {
  answer: (id: string, body: Described<'ReviewAnswer'>) =>
    call('POST', to('/access-reviews/{id}/answers', { id }), { body }),
  publish: (id: string) => call('POST', to('/policies/{id}/versions', { id })),
  confirm: (id: string, version: string) => call('POST', to('/policies/{id}/readings', { id }), { body: { version } }),
  // These two go through all records, so they are asked on wish and not after each change.
  find: (person: string, also: string[], language: string) =>
    call<Described<'PersonalData'>>('GET', to('/personal-data'), { query: { person, also, language } }),
  dryRun: (id: string) => call<Described<'DryRun'>>('GET', to('/retention-rules/{id}/run', { id })),
  run: (id: string, records: string[], language: string) =>
    call<Described<'Removals'>>('POST', to('/retention-rules/{id}/run', { id }), {
      body: { records },
      query: { language },
    }),
  remove: (places: Described<'RemovedPlace'>[], why: string) =>
    call<Described<'Removals'>>('POST', to('/removals'), { body: { places, why } }),
};

export const governanceFiles = {
  pack: (id: string) => addressOf(to('/audits/{id}/pack', { id }), {}),
  person: (person: string, also: string[], language: string) =>
    addressOf(to('/personal-data/file'), { person, also, language }),
};
