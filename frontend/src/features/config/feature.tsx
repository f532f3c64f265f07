import { IconTool } from '@tabler/icons-react';
import type { Catalogue } from '@/lib/i18n';
import { firstParam } from '@/lib/search';
import type { Feature, ScreenProps } from '@/records/feature';
import { ConfigScreen } from './ConfigScreen';
import { topics } from './topicList';

const configurationLabel = (t: Catalogue) => t.navigation.configuration;

export const config: Feature = {
  kinds: [
    {
      kind: 'repository',
      icon: IconTool,
      texts: (t) => t.kinds.repository,
      list: { to: '/configuration' },
      page: '/configuration',
    },
  ],
  navEntries: [
    {
      to: '/configuration',
      label: configurationLabel,
      synonyms: (t) => t.synonyms.screens.configuration,
      icon: IconTool,
      group: 'administration',
      usedWith: ['config.publish'],
      key: 'f',
    },
  ],
  paletteEntries: [
    {
      to: '/configuration',
      search: { tab: 'roles' },
      label: (t) => t.roles.matrix,
      synonyms: (t) => t.roles.synonyms,
      icon: IconTool,
    },
    ...topics.map(({ path, label, synonyms }) => ({
      to: '/configuration',
      search: { file: path },
      label,
      synonyms,
      icon: IconTool,
    })),
  ],
  screens: [{ path: '/configuration', show: Configuration }],
};

/** Connects the configuration screen's open file and tab to the URL. */
function Configuration({ search, setSearch }: ScreenProps) {
  return (
    <ConfigScreen
      file={firstParam(search['file'])}
      tab={firstParam(search['tab'])}
      navigate={(to) => {
        setSearch({ ...to });
      }}
    />
  );
}
