import type { ConfigFileInfo } from '@/bridge/api.gen';
import { type Catalogue, lookUp } from '@/lib/i18n';
import { entryName } from './fileNames';
import { getMappings, getString, getStrings, type Mapping } from './formValue';
import type { Topic } from './topicList';

/** Returns the settings that tell an entry apart in its list. Empty parts are left out. */
type Summary = (t: Catalogue, value: Mapping, files: readonly ConfigFileInfo[]) => string[];

const kindName = (t: Catalogue, kind: string): string => lookUp<{ plural: string }>(t.kinds, kind)?.plural ?? '';

const labelsOf = (t: Catalogue, value: Mapping, list: string): string =>
  getMappings(value, list)
    .map((item) => t.term(getString(item, 'label')))
    .join(', ');

const triggers: Summary = (t, value) =>
  getStrings(value, 'when').map((event) => lookUp(t.automation.events, event) ?? '');

const summaries: Partial<Record<Topic['id'], Summary>> = {
  sla: (t, value, files) => {
    const calendar = getString(value, 'calendar');
    return [
      kindName(t, getString(value, 'kind')),
      calendar === '' ? t.sla.always : entryName(t, `calendars/${calendar}.yaml`, files),
      value['default'] === true ? t.sla.standard : '',
      getStrings(value, 'sites').join(', '),
    ];
  },
  calendars: (_, value) => [getString(value, 'zone')],
  workflows: (t, value) => [labelsOf(t, value, 'states')],
  fields: (t, value) => [labelsOf(t, value, 'fields')],
  templates: (t, value) => [kindName(t, getString(value, 'kind')), getString(value, 'description')],
  replies: (_, value) => [getString(value, 'text')],
  automation: triggers,
  forms: (t, value) => {
    const services = getStrings(value, 'services').map((name) => (name === '*' ? t.formBuilder.allServices : name));
    return [
      services.length === 0 ? t.formBuilder.noService : services.join(', '),
      t.formBuilder.questionCount({ count: getMappings(value, 'questions').length }),
    ];
  },
};

export const summaryOf = (topic: Topic): Summary | undefined => summaries[topic.id];
