label: More and more people report it
kinds: [incident]
digit: 3
then:
  fields: {impact: "1", urgency: "1"}
  note: Several people have reported this. Whoever takes it over, tell the service owner too.
