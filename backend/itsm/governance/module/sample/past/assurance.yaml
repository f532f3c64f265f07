# Last month's audit and its scope: a tested control, payment permissions, a policy and its legal basis.
- key: restores-tried
  kind: control
  fields:
    title: {en: Regular restore tests, de: Regelmäßige Wiederherstellungstests}
    owner: "@jonas"
    serves: [DSS04, A.8.13]
    test_months: 6
- key: restore-log
  kind: evidence
  ago: "-45 10:00"
  by: "@jonas"
  fields: {title: {en: Test restore of the finance folder, de: Testwiederherstellung des Buchhaltungsordners}, of_control: "@restores-tried", test_result: passed, tested_on: -45}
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
  fields: {title: {en: Review of payment permissions, de: Prüfung der Zahlungsberechtigungen}, owner: "@me", due_on: 30}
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
    title: {en: No off-site backup copy, de: Keine ausgelagerte Sicherungskopie}
    of_audit: "@yearly-audit"
    of_control: "@restores-tried"
    finding_grade: minor
    owner: "@jonas"
    due_on: 45
- key: laptop-policy
  kind: policy
  fields:
    title: {en: Mobile device policy, de: Richtlinie für mobile Geräte}
    owner: "@me"
    policy_text:
      en: Lock your screen whenever you leave your laptop. Report a lost device on the same day.
      de: Sperren Sie den Bildschirm, wenn Sie Ihren Laptop verlassen. Melden Sie ein verlorenes Gerät noch am selben Tag.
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
    title: {en: Service desk operations, de: Betrieb des Service Desks}
    owner: "@me"
    processing_purpose: {en: IT support for employees, de: IT-Support für Beschäftigte}
    legal_basis: interest
    data_subjects: {en: Staff, de: Beschäftigte}
    data_categories: {en: "Name, address, device, ticket content", de: "Name, Adresse, Gerät, Ticketinhalte"}
    data_kept_for: {en: Three years, de: Drei Jahre}
- key: three-years
  kind: retention_rule
  fields: {title: {en: Three-year retention for incidents, de: Störungen drei Jahre aufbewahren}, owner: "@me", retained_list: incident, retained_months: 36}
- key: wrong-recipient
  kind: data_breach
  ago: "-60 11:00"
  fields:
    title: {en: Phone list sent to the wrong team, de: Telefonliste an das falsche Team gesendet}
    owner: "@me"
    aware_at: -60 11:00
    decision_reason: {en: "The list contained only office numbers, and the email was deleted.", de: "Die Liste enthielt nur dienstliche Nummern, und die E-Mail wurde gelöscht."}
  then: [{ago: "-59 09:00", by: "@me", fields: {status: not_reportable}}]
