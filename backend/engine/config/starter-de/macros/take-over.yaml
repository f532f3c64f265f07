label: Mir zuweisen und Bearbeitung starten
kinds: [incident]
digit: 1
then:
  status: in_progress
  fields: {assignee: me}
  reply: |
    Guten Tag {caller},

    ich bearbeite jetzt „{title}“ ({number}) und halte Sie auf dem Laufenden.

    {me}
