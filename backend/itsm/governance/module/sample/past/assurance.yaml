# Last month's audit, with what it looked at: a tested control, who may pay, a policy and the law behind it.
- key: restores-tried
  kind: control
  fields:
    title: {en: Files are restored on trial, de: Dateien werden zur Probe zurückgeholt}
    owner: "@jonas"
    serves: [DSS04, A.8.13]
    test_months: 6
- key: restore-log
  kind: evidence
  ago: "-45 10:00"
  by: "@jonas"
  fields: {title: {en: Restored the finance folder, de: Den Ordner der Finanzen zurückgeholt}, of_control: "@restores-tried", test_result: passed, tested_on: -45}
- key: emil-enters
  kind: access
  fields:
    title: {en: Enter payments · Emil Novák, de: Zahlungen erfassen · Emil Novák}
    access_holder: "@emil"
    of_right: "@enter-payments"
    grant_proof: ERP-AP-ENTER
    status: granted
- key: nadia-releases
  kind: access
  fields:
    title: {en: Release payments · Nadia Haddad, de: Zahlungen freigeben · Nadia Haddad}
    access_holder: "@nadia"
    of_right: "@release-payments"
    grant_proof: ERP-AP-RELEASE
    status: granted
- key: payments-review
  kind: access_review
  fields: {title: {en: Who may pay, de: Wer zahlen darf}, owner: "@me", due_on: 30}
- key: yearly-audit
  kind: audit
  ago: "-30 09:00"
  fields:
    title: {en: Internal audit, de: Internes Audit}
    owner: "@me"
    audited_from: -395
    audited_until: -31
    controls: ["@devices-known", "@restores-tried"]
    sample_lists: ["change status:closed"]
    sample_seed: "7"
    status: under_way
- key: no-second-copy
  kind: finding
  ago: "-28 15:00"
  fields:
    title: {en: No copy lies outside the building, de: Keine Kopie liegt außer Haus}
    of_audit: "@yearly-audit"
    of_control: "@restores-tried"
    finding_grade: minor
    owner: "@jonas"
    due_on: 45
- key: laptop-policy
  kind: policy
  fields:
    title: {en: Laptops on the road, de: Laptops unterwegs}
    owner: "@me"
    policy_text:
      en: Lock the screen when you leave. Report a loss on the same day.
      de: Sperren Sie den Bildschirm beim Weggehen. Melden Sie einen Verlust am selben Tag.
    must_read_teams: ["@service-desk"]
- key: secure-processing
  kind: obligation
  fields:
    title: {en: Security of processing, de: Sicherheit der Verarbeitung}
    owner: "@me"
    obligation_basis: law
    clause: {en: GDPR article 32, de: DSGVO Artikel 32}
    controls: ["@devices-known", "@restores-tried"]
    policies: ["@laptop-policy"]
- key: desk-processing
  kind: processing
  fields:
    title: {en: The service desk, de: Der Service Desk}
    owner: "@me"
    processing_purpose: {en: Helping staff with their IT, de: Hilfe bei der IT für Beschäftigte}
    legal_basis: interest
    data_subjects: {en: Staff, de: Beschäftigte}
    data_categories: {en: "Name, address, device, what they report", de: "Name, Adresse, Gerät, Gemeldetes"}
    data_kept_for: {en: Three years, de: Drei Jahre}
- key: three-years
  kind: retention_rule
  fields: {title: {en: Incidents after three years, de: Störungen nach drei Jahren}, owner: "@me", retained_list: incident, retained_months: 36}
- key: wrong-recipient
  kind: data_breach
  ago: "-60 11:00"
  fields:
    title: {en: A list of phone numbers went to the wrong team, de: Eine Telefonliste ging an das falsche Team}
    owner: "@me"
    aware_at: -60 11:00
    decision_reason: {en: Office numbers only; the mail was deleted., de: Nur dienstliche Nummern; die Mail wurde gelöscht.}
  then: [{ago: "-59 09:00", by: "@me", fields: {status: not_reportable}}]
