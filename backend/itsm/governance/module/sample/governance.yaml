# A risk with its control and two treatment options, and two mutually exclusive access rights.
- key: devices-known
  kind: control
  fields:
    title: {en: Device inventory with assigned users, de: Geräteinventar mit Benutzerzuordnung}
    owner: "@me"
    serves: [BAI10, A.5.9]
    indicator: assets_placed
    lowers: likelihood
- key: laptop-lost
  kind: risk
  fields:
    title: {en: Loss of a laptop with customer data, de: Verlust eines Laptops mit Kundendaten}
    owner: "@me"
    likelihood: "4"
    risk_impact: "4"
    risk_loss: "40000.00"
    risk_rate: "0.3"
    controls: ["@devices-known"]
- key: encrypt-disks
  kind: risk_alternative
  fields:
    title: {en: Encrypt all disks, de: Alle Festplatten verschlüsseln}
    of_risk: "@laptop-lost"
    alternative_cost: "5000.00"
    risk_loss: "2000.00"
    risk_impact: "1"
- key: insure-laptops
  kind: risk_alternative
  fields: {title: {en: Take out insurance, de: Versicherung abschließen}, of_risk: "@laptop-lost", alternative_cost: "2000.00", risk_loss: "25000.00", risk_impact: "3"}
- key: enter-payments
  kind: access_right
  fields: {title: {en: Enter payments, de: Zahlungen erfassen}, owner: "@me"}
- key: release-payments
  kind: access_right
  fields: {title: {en: Release payments, de: Zahlungen freigeben}, owner: "@me", excludes: ["@enter-payments"]}
