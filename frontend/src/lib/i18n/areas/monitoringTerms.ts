/** The server's built-in terms for alerts. */
export const monitoringWords: Readonly<Record<string, string>> = {
  Firing: 'Aktiv',
  Cleared: 'Vorbei',
  'It is over': 'Es ist vorbei',
  Warning: 'Warnung',
  'For information': 'Zur Kenntnis',
  'an incident of the highest priority; its service counts as down':
    'eine Störung höchster Priorität; ihr Service gilt als ausgefallen',
  'an urgent incident': 'eine dringende Störung',
  'an ordinary incident': 'eine gewöhnliche Störung',
  'no incident': 'keine Störung',
};

/** The results of monitoring checks. */
export const monitoringSentences: Readonly<Record<string, string>> = {
  'Nothing answers in time.': 'Nichts antwortet rechtzeitig.',
  'The answer lacks what it has to contain.': 'Der Antwort fehlt, was sie enthalten muss.',
  'The name is not known.': 'Der Name ist unbekannt.',
  'The name server does not answer.': 'Der Namensserver antwortet nicht.',
  'The certificate has run out, is for another name, or is not trusted by the node.':
    'Das Zertifikat ist abgelaufen, gilt für einen anderen Namen, oder der Knoten vertraut ihm nicht.',
  'The connection is refused, or nothing leads there.':
    'Die Verbindung wird abgewiesen, oder es führt kein Weg dorthin.',
  'The answer breaks off, or cannot be understood.': 'Die Antwort bricht ab oder ist unverständlich.',
  'Write the address as host and port, such as db1:5432.': 'Schreiben Sie Rechner und Port, etwa db1:5432.',
  'Write the name alone, such as portal.example.org.': 'Schreiben Sie nur den Namen, etwa portal.example.org.',
  'Write the whole address, with http:// or https:// in front.':
    'Schreiben Sie die ganze Adresse, mit http:// oder https:// davor.',
  'This node is not allowed to ping. Check a port by TCP instead.':
    'Dieser Knoten darf nicht pingen. Prüfen Sie stattdessen einen Port per TCP.',
};
