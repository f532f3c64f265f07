label: Immer mehr Leute melden es
kinds: [incident]
digit: 3
then:
  fields: {impact: "1", urgency: "1"}
  note: Mehrere haben das gemeldet. Wer es übernimmt, sagt bitte auch dem Service-Verantwortlichen Bescheid.
