label: Wegen vieler Betroffener eskalieren
kinds: [incident]
digit: 3
then:
  fields: {impact: "1", urgency: "1"}
  note: Mehrere Benutzer haben diese Störung gemeldet. Bitte informieren Sie bei der Übernahme auch die Serviceverantwortlichen.
