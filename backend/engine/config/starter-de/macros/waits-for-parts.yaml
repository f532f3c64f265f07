label: Ersatzteil bestellt
kinds: [incident, request]
digit: 2
then:
  status: on_hold
  fields: {hold_reason: Wartet auf Ersatzteil}
  tags: [Teil bestellt]
  reply: |
    Guten Tag {caller},

    für „{title}“ haben wir ein Ersatzteil bestellt. Wir setzen die Bearbeitung fort, sobald es eingetroffen ist.

    {me}
