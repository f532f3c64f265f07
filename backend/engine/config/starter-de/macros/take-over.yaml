label: Übernehmen und anfangen
kinds: [incident]
digit: 1
then:
  status: in_progress
  fields: {assignee: me}
  reply: |
    Hallo {caller},

    ich kümmere mich jetzt um „{title}“ ({number}) und melde mich.

    {me}
