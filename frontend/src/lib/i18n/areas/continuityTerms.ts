/** The server's built-in terms for continuity: states, transitions and choices. */
export const continuityWords: Readonly<Record<string, string>> = {
  'In force': 'In Kraft',
  'Put into force': 'In Kraft setzen',
  'Recovery validated': 'Wiederanlauf bestätigt',
  'Everything works again': 'Alles geht wieder',
  'Call it off': 'Abbrechen',
  'Called off': 'Abgebrochen',
  Exercise: 'Übung',
  'Real emergency': 'Ernstfall',
  Proposed: 'Vorgeschlagen',
  Accept: 'Annehmen',
  'Review due': 'Rückschau fällig',
  Reviewed: 'Rückschau gehalten',
  'Write the review': 'Rückschau schreiben',
  'No major incident': 'Keine schwere Störung',
  'Does not work': 'Geht nicht',
  'Works in part': 'Geht teilweise',
  Maintenance: 'Wartung',
};

/** The server's fixed continuity messages. */
export const continuitySentences: Readonly<Record<string, string>> = {
  'The plan has no steps yet. Add the first one.': 'Der Plan hat noch keine Schritte. Fügen Sie den ersten hinzu.',
  'A step takes between no time and a year. Give it in minutes.':
    'Ein Schritt dauert zwischen null Minuten und einem Jahr. Geben Sie Minuten an.',
  'This time lies before the start of the event, or has not come yet. Correct it, or the start.':
    'Diese Zeit liegt vor dem Beginn oder in der Zukunft. Berichtigen Sie sie oder den Beginn.',
  'Write down what people are told, and say who is.': 'Schreiben Sie, was gesagt wird, und wählen Sie, wem.',
  'Give the number at which you are reached when the office is not.':
    'Geben Sie die Nummer an, unter der Sie auch ohne das Büro erreichbar sind.',
  'Its ticket names no service. Give it a heading for the status page.':
    'Das Ticket nennt keinen Service. Geben Sie eine Überschrift für die Statusseite an.',
  'Give the whole path of the folder.': 'Geben Sie den ganzen Pfad des Ordners an.',
  'The passphrase of a pack has at least 12 characters. Take four words.':
    'Die Passphrase einer Mappe hat mindestens 12 Zeichen. Nehmen Sie vier Wörter.',
  'What goes into the emergency pack cannot be read any more. Choose it again.':
    'Was in die Notfallmappe gehört, ist nicht mehr lesbar. Wählen Sie es noch einmal.',
  'The folder for the emergency pack is not there. Plug the stick in, or choose another folder.':
    'Der Ordner für die Notfallmappe ist nicht da. Stecken Sie den Stick ein, oder wählen Sie einen anderen Ordner.',
  'The emergency pack could not be written. Check that its folder has room and can be written.':
    'Die Notfallmappe ließ sich nicht schreiben. Prüfen Sie, ob ihr Ordner Platz hat und beschreibbar ist.',
};

/** The server's continuity messages that contain names. */
export const continuityPatterns: readonly [RegExp, (...found: readonly string[]) => string][] = [
  [
    /^“(.+)” has only one answer\. Enter each by itself\.$/,
    (step = '') => `„${step}“ hat nur eine Antwort. Geben Sie jede einzeln ein.`,
  ],
  [
    /^(.+) has both “(.+)” and “(.+)”, which waits (\d+) min for that\. Give one of them to somebody else\.$/,
    (who = '', one = '', other = '', minutes = '') =>
      `${who} hat „${one}“ und „${other}“, das deshalb ${minutes} min wartet. Geben Sie eines jemand anderem.`,
  ],
  [
    /^Nobody does “(.+)”\. Give the step a role, or the plan a leading role\.$/,
    (step = '') => `Niemand übernimmt „${step}“. Geben Sie dem Schritt eine Rolle oder dem Plan eine leitende Rolle.`,
  ],
  [
    /^Nobody who works here holds the role “(.+)”\. Name somebody for it\.$/,
    (role = '') => `Niemand, der hier arbeitet, hat die Rolle „${role}“. Benennen Sie jemanden.`,
  ],
  [
    /^The role “(.+)” has no deputy\. Name a second person\.$/,
    (role = '') => `Die Rolle „${role}“ hat keine Vertretung. Benennen Sie eine zweite Person.`,
  ],
  [
    /^These steps wait for each other: (.+)\. Do not let “(.+)” wait for “(.+)”\.$/,
    (circle = '', one = '', other = '') =>
      `Diese Schritte warten aufeinander: ${circle}. Lassen Sie „${one}“ nicht auf „${other}“ warten.`,
  ],
  [
    /^These plans include each other: (.+)\. Move what they share into a plan of its own\.$/,
    (circle = '') => `Diese Pläne enthalten einander: ${circle}. Machen Sie aus dem Gemeinsamen einen eigenen Plan.`,
  ],
  [
    /^“(.+)” includes a plan that is retired or gone\. Choose another one\.$/,
    (step = '') => `„${step}“ enthält einen Plan, der außer Dienst oder weg ist. Wählen Sie einen anderen.`,
  ],
  [
    /^“(.+)” waits for an answer that nobody can give\. Choose another one\.$/,
    (step = '') => `„${step}“ wartet auf eine Antwort, die niemand geben kann. Wählen Sie eine andere.`,
  ],
  [
    /^The plan has more than (\d+) steps; the rest is left out\. Split it\.$/,
    (most = '') => `Der Plan hat mehr als ${most} Schritte; der Rest fehlt. Teilen Sie ihn auf.`,
  ],
  [
    /^A plan has 1 to (\d+) steps, and this text has (\d+)\. Choose another one\.$/,
    (most = '', found = '') =>
      `Ein Plan hat 1 bis ${most} Schritte, dieser Text hat ${found}. Wählen Sie einen anderen.`,
  ],
];
