import { IconClipboardCheck, IconListCheck, IconTool } from '@tabler/icons-react';
import { type Feature, type KindConfig, listEntry, standardKind } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { recordScreens } from '@/records/page/screens';
import { inspectionColumns } from './inspectionColumns';

const { InspectionListLinks, InspectionSection, ItemPlanLink, PlanForm, PlanListLinks, PlanSchedule } = lazyComponents(
  () => import('./components'),
);

const planFields = ['class', 'assets', 'repeat_interval', 'repeat_unit', 'first_due_on', 'meter_interval', 'lead_days'];

const plans: KindConfig = {
  ...standardKind('maintenance_plan', IconTool, '/maintenance-plans'),
  columns: ['number', 'title', 'status', 'class', 'repeat_interval', 'repeat_unit', 'meter_interval', 'team'],
  formFields: ['title', ...planFields, 'team', 'assignee'],
  alwaysShownFields: planFields,
  initial: { repeat_unit: 'month', lead_days: 14 },
  paired: ['repeat_interval'],
  listActions: PlanListLinks,
  topSections: [PlanSchedule],
  sections: [PlanForm],
};

const items: KindConfig = {
  ...standardKind('inspection_item', IconListCheck, '/inspection-items'),
  columns: ['title', 'maintenance_plan', 'item_type', 'lower_limit', 'upper_limit', 'reading_unit'],
  alwaysShownFields: ['item_optional', 'item_position'],
  topSections: [ItemPlanLink],
};

const inspections: KindConfig = {
  ...standardKind('inspection', IconClipboardCheck, '/inspections'),
  columns: ['number', 'title', 'status', 'due_on', 'assignee', 'team', 'inspected_at'],
  extraColumns: inspectionColumns,
  viewColumns: { overdue: ['number', 'title', 'asset_tag', 'location', 'due_on', 'daysOverdue', 'assignee', 'team'] },
  filters: ['status', 'maintenance_plan', 'team', 'assignee'],
  formFields: ['title', 'maintenance_plan', 'inspected_asset', 'due_on', 'team', 'assignee'],
  start: { view: 'open', sort: 'due_on' },
  listActions: InspectionListLinks,
  body: { show: InspectionSection, fields: [] },
  alwaysShownFields: ['assignee', 'team', 'due_on'],
  tracksTime: true,
};

export const maintenance: Feature = {
  module: 'maintenance',
  kinds: [plans, items, inspections],
  navEntries: [
    {
      to: '/inspections',
      subLists: ['/maintenance-plans', '/inspection-items'],
      label: (t) => t.maintenance.title,
      synonyms: (t) => t.maintenance.synonyms,
      icon: IconTool,
      group: 'assets',
      usedWith: ['inspection.edit'],
    },
  ],
  paletteEntries: [
    listEntry(plans),
    { to: '/inspections', search: { view: 'overdue' }, label: (t) => t.maintenance.overdueReport, icon: IconTool },
  ],
  screens: [...recordScreens(plans), ...recordScreens(items), ...recordScreens(inspections)],
};
