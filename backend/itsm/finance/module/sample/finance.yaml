# A customer, two service targets and a printing budget.
- key: billing
  kind: customer
  fields: {title: {en: Billing, de: Buchhaltung}, owner: "@me", customer_contacts: ["@nadia"], members: ["@emil", "@sofia"], services: ["@printing", "@vpn"]}
- key: billing-levels
  kind: service_target
  fields: {title: {en: SLA compliance for Billing, de: SLA-Einhaltung für die Buchhaltung}, figure: sla, target: "95 %", customer: "@billing"}
- key: vpn-up
  kind: service_target
  fields: {title: {en: VPN availability, de: VPN-Verfügbarkeit}, figure: availability, target: "99.5 %", service: "@vpn"}
- key: printing-budget
  kind: budget
  fields: {title: {en: Paper and toner, de: Papier und Toner}, service: "@printing", amount: "1000.00", valid_from: -200, for_months: 12, hourly_rate: "55.00"}
