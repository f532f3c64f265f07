import type { Catalogue } from '@/lib/i18n';

/** Returns the help text for a field whose format or purpose is not clear from its label. */
export function fieldHelp(t: Catalogue, kind: string, field: string): string | undefined {
  const help = t.connections.fieldHelp;
  const byKind: Record<string, Record<string, string>> = {
    mailbox: {
      title: help.senderName,
      imap_server: help.imap,
      smtp_server: help.smtp,
      account: help.account,
      relay_server: help.smtp,
      relay_account: help.relayAccount,
      authserv_ids: help.authServers,
      mail_folder: help.folder,
      sign_in_url: help.nationalCloud,
      graph_url: help.nationalCloud,
    },
    directory: { account: t.fieldHelp.secretOnPage },
    entra_directory: {
      ...t.cloudDirectories.fieldHelp,
      sign_in_url: help.nationalCloud,
      graph_url: help.nationalCloud,
    },
    google_directory: {
      ...t.cloudDirectories.fieldHelp,
      sign_in_url: t.cloudDirectories.otherAddress,
      admin_api_url: t.cloudDirectories.otherAddress,
    },
    canned_response: { response_text: placeholderHelp(t), team: t.cannedResponse.teamHint },
    alert_source: { token_until: t.fieldHelp.alertTokenUntil },
    script_token: { token_until: t.fieldHelp.scriptTokenUntil },
    portal: { house_colour: help.colour, url: help.address, client_id: t.fieldHelp.secretOnPage },
    browser_access: { client_id: t.fieldHelp.secretOnPage, ...t.browserAccess.fieldHelp },
    api_import: t.apiImport.fieldHelp,
    team: { assignment_method: t.routing.methodHelp },
    report: { watchers: t.reports.recipientsHelp },
    control: {
      serves: t.governance.referencesHelp,
      empty_list: t.governance.exceptionListHelp,
      lowers: t.fieldHelp.reducedFactor,
      lowers_steps: t.fieldHelp.reductionLevels,
    },
    budget: { for_months: t.fieldHelp.budgetMonths, price_from: t.fieldHelp.budgetRateFrom },
    expense: { for_months: t.fieldHelp.expenseMonths },
    data_breach: { decision_reason: t.fieldHelp.breachDecision },
    risk: { decision_reason: t.fieldHelp.riskDecision },
    maintenance_plan: {
      class: t.maintenance.classHelp,
      assets: t.maintenance.assetsHelp,
      first_due_on: t.maintenance.firstDueHelp,
      meter_interval: t.maintenance.meterHelp,
      lead_days: t.maintenance.leadHelp,
      team: t.maintenance.teamHelp,
    },
    rota: { daily_hours: t.fieldHelp.dailyHours },
  };
  const inAnyKind: Record<string, string> = {
    figure_where: t.governance.metricFilterHelp,
    price_from: t.fieldHelp.priceFrom,
    services_from: t.fieldHelp.servicesFrom,
    charged_from: t.fieldHelp.chargedFrom,
  };
  return byKind[kind]?.[field] ?? inAnyKind[field];
}

/** Explains the placeholders of a canned response. */
export const placeholderHelp = (t: Catalogue): string =>
  t.cannedResponse.hint({ caller: '{caller}', others: '{number}, {title}, {service}, {me}' });
