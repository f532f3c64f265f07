label: Escalate as widespread
kinds: [incident]
digit: 3
then:
  fields: {impact: "1", urgency: "1"}
  note: Several users have reported this issue. The assignee should also notify the service owner.
