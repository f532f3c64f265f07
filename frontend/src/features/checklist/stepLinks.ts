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
    case 'teams':
      return [
        { label: links.teams, to: '/people', search: { kind: 'team' } },
        { label: links.team, to: '/people/team/new' },
      ];
    case 'branches':
      return [{ label: links.site, to: '/people/site/new' }];
    case 'sla':
      return [{ label: links.sla, to: '/configuration/sla' }];
    case 'portal':
      return facts.portal.id === undefined
        ? [{ label: links.portal, to: '/connections/portals/new' }]
        : [{ label: links.openPortal, to: `/connections/portals/${facts.portal.id}` }];
    case 'moving':
      return [
        { label: links.apiImport, to: '/import/api/new' },
        { label: links.fileImport, to: '/import' },
      ];
    case 'invite':
      return [{ label: links.invite, to: '/administration/system', search: { tab: 'invites' } }];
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
      return [{ label: links.backup, to: '/administration/system', search: { tab: 'backups', open: 'backup' } }];
  }
}
