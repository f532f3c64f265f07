# Der Workflow für Störungen. Eine geschlossene Störung kann nicht wieder geöffnet werden: Erstellen Sie stattdessen ein Folgeticket.
states:
  - key: new
    label: Neu
    phase: open
    initial: true
    required: [title, caller, channel]
  - key: assigned
    label: Zugewiesen
    phase: open
    required: [team, assignee]
  - key: in_progress
    label: In Bearbeitung
    phase: open
  - key: on_hold
    label: Zurückgestellt
    phase: paused
    required: [hold_reason]
  - key: resolved
    label: Gelöst
    phase: resolved
    closes_after_days: 10
    required: [service, resolution_code, resolution_text]
  - key: closed
    label: Geschlossen
    phase: closed
  - key: cancelled
    label: Abgebrochen
    phase: closed
    required: [cancel_reason]

transitions:
  - from: new
    to: assigned
    label: Zuweisen
  - from: new
    to: in_progress
    label: Bearbeitung starten
  - from: new
    to: on_hold
    label: Zurückstellen
  - from: new
    to: cancelled
    label: Ticket abbrechen
  - from: assigned
    to: in_progress
    label: Bearbeitung starten
  - from: assigned
    to: on_hold
    label: Zurückstellen
  - from: assigned
    to: cancelled
    label: Ticket abbrechen
  - from: in_progress
    to: resolved
    label: Lösen
  - from: in_progress
    to: on_hold
    label: Zurückstellen
  - from: in_progress
    to: assigned
    label: Neu zuweisen
  - from: in_progress
    to: cancelled
    label: Ticket abbrechen
  - from: on_hold
    to: in_progress
    label: Fortsetzen
  - from: on_hold
    to: cancelled
    label: Ticket abbrechen
  - from: resolved
    to: closed
    label: Schließen
  - from: resolved
    to: in_progress
    label: Wieder öffnen
