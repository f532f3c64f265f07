import type { SiteFacts, Step } from '@/entities/checklist/steps';
import type { Catalogue } from '@/lib/i18n';
import type { RouteTarget } from '@/records/feature';

/** Returns the places where a step is done, the usual one first. */
export function linksOf(t: Catalogue, step: Step, facts: SiteFacts): (RouteTarget & { label: string })[] {
  const { links } = t.checklist;
  switch (step) {
    case 'hours':
      return [
        { label: links.hours, to: '/configuration', search: { file: 'calendars/office.yaml' } },
        { label: links.zone, to: `/people/site/${facts.site}` },
      ];
    case 'people':
      return [
        { label: links.person, to: '/people/person/new' },
        { label: links.import, to: '/import' },
        { label: links.directory, to: '/connections' },
      ];
    case 'invite':
      return [{ label: links.invite, to: '/sync', search: { tab: 'invites' } }];
    case 'mailbox':
      return facts.mailbox === undefined
        ? [{ label: links.mailbox, to: '/connections/mailboxes/new' }]
        : [{ label: links.openMailbox, to: `/connections/mailboxes/${facts.mailbox.id}` }];
    case 'services':
      return [
        { label: links.catalogue, to: '/catalogue' },
        { label: links.service, to: '/catalogue/new' },
      ];
    case 'backup':
      return [{ label: links.backup, to: '/sync', search: { open: 'backup' } }];
  }
}
