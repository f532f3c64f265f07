# Der Workflow für Anfragen. Nennt ein Formular Genehmigende, wird die Anfrage zuerst genehmigt.
# Ohne Formular kann die Umsetzung sofort beginnen.
states:
  - key: new
    label: Neu
    phase: open
    initial: true
    required: [title, caller, channel]
  - key: awaiting_approval
    label: Wartet auf Genehmigung
    phase: open
    required: [service]
  - key: approved
    label: Genehmigt
    phase: open
  - key: rejected
    label: Abgelehnt
    phase: paused
    required: [reject_reason]
  - key: in_fulfilment
    label: In Umsetzung
    phase: open
  - key: on_hold
    label: Zurückgestellt
    phase: paused
    required: [hold_reason]
  - key: fulfilled
    label: Erfüllt
    phase: resolved
    closes_after_days: 10
    required: [resolution_text]
  - key: closed
    label: Geschlossen
    phase: closed
  - key: cancelled
    label: Abgebrochen
    phase: closed
    required: [cancel_reason]

transitions:
  - from: new
    to: in_fulfilment
    label: Umsetzung starten
    when: {form: [""]} # nur ohne Formular
  - from: new
    to: awaiting_approval
    label: Genehmigung anfordern
  - from: new
    to: cancelled
    label: Ticket abbrechen
  - from: awaiting_approval
    to: approved
    label: Genehmigen
    roles: [service-owner, service-manager, administrator]
  - from: awaiting_approval
    to: rejected
    label: Ablehnen
    roles: [service-owner, service-manager, administrator]
  - from: awaiting_approval
    to: cancelled
    label: Ticket abbrechen
  - from: approved
    to: in_fulfilment
    label: Umsetzung starten
    required: [team]
  - from: approved
    to: cancelled
    label: Ticket abbrechen
  - from: rejected
    to: new
    label: Erneut einreichen
  - from: rejected
    to: cancelled
    label: Ticket abbrechen
  - from: in_fulfilment
    to: on_hold
    label: Zurückstellen
  - from: in_fulfilment
    to: fulfilled
    label: Erfüllen
  - from: in_fulfilment
    to: awaiting_approval
    label: Genehmigung anfordern
    when: {form: [""]} # nur ohne Formular
  - from: in_fulfilment
    to: cancelled
    label: Ticket abbrechen
    when: {form: [""]} # nur ohne Formular
  - from: on_hold
    to: in_fulfilment
    label: Fortsetzen
  - from: fulfilled
    to: closed
    label: Schließen
  - from: fulfilled
    to: in_fulfilment
    label: Wieder öffnen
