import type { Catalogue } from '@/lib/i18n';

/** Returns the help text for a field whose format or purpose is not clear from its label. */
export function fieldHelp(t: Catalogue, kind: string, field: string): string | undefined {
  const help = t.connections.fieldHelp;
  const byKind: Record<string, Record<string, string>> = {
    mailbox: { title: help.senderName, imap_server: help.imap, smtp_server: help.smtp },
    portal: { house_colour: help.colour, url: help.address },
    browser_access: t.browserAccess.fieldHelp,
    team: { assignment_method: t.routing.methodHelp },
    report: { watchers: t.reports.recipientsHelp },
    control: { empty_list: t.governance.exceptionListHelp },
  };
  // Several kinds have a metric with this filter.
  return field === 'figure_where' ? t.governance.metricFilterHelp : byKind[kind]?.[field];
}
