# Der Workflow für Anfragen. Eine Anfrage muss vor der Umsetzung genehmigt werden.
states:
  - key: new
    label: Neu
    phase: open
    initial: true
    required: [title, caller, channel]
  - key: awaiting_approval
    label: Wartet auf Genehmigung
    phase: open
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
    required: [team]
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
  - from: on_hold
    to: in_fulfilment
    label: Fortsetzen
  - from: fulfilled
    to: closed
    label: Schließen
  - from: fulfilled
    to: in_fulfilment
    label: Wieder öffnen
