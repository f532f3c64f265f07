import { IconCloudDownload } from '@tabler/icons-react';
import { type Feature, type KindConfig, listEntry, standardRoutes } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { recordScreens } from '@/records/page/screens';

const { ApiImport } = lazyComponents(() => import('./components'));

const imports: KindConfig = {
  kind: 'api_import',
  icon: IconCloudDownload,
  texts: (t) => t.apiImport.kind,
  ...standardRoutes('/import/api'),
  formFields: [
    'title',
    'source_tool',
    'url',
    'account',
    'client_id',
    'import_mode',
    'refresh_minutes',
    'source_filter',
  ],
  initial: { import_mode: 'all' },
  columns: ['title', 'source_tool', 'import_mode', 'url'],
  alwaysShownFields: ['source_filter', 'status_mapping', 'restrict_tickets_to'],
  topSections: [ApiImport],
  imported: false,
};

export const migration: Feature = {
  kinds: [imports],
  paletteEntries: [{ ...listEntry(imports), synonyms: (t) => t.apiImport.synonyms }],
  screens: recordScreens(imports),
};
