/** German translations of the server's descriptions of the configuration files. */
export const configurationFiles: Record<string, string> = {
  'The life cycle of incidents.': 'Der Lebenszyklus der Störungen.',
  'The life cycle of requests.': 'Der Lebenszyklus der Anfragen.',
  "The life cycle of another kind of record, in place of the built-in one. The name of the file is the kind's.":
    'Der Lebenszyklus einer anderen Art von Datensätzen, anstelle des eingebauten. Die Datei heißt wie die Art.',
  'The scales of impact, urgency and priority, and the matrix between them.':
    'Die Stufen von Auswirkung, Dringlichkeit und Priorität, und die Matrix dazwischen.',
  'What new tickets have where nobody says otherwise.': 'Was neue Tickets haben, wo niemand etwas anderes sagt.',
  'The categories of tickets.': 'Die Kategorien der Tickets.',
  'What people can choose in other fields.': 'Was in anderen Feldern zur Auswahl steht.',
  'The roles and what each may do.': 'Die Rollen, und was jede darf.',
  'What roles may do beyond roles.yaml, with kinds of records that came later.':
    'Was Rollen über roles.yaml hinaus dürfen, bei Arten von Datensätzen, die später dazukamen.',
  "Fields of one's own for any kind of record.": 'Eigene Felder für jede Art von Datensätzen.',
  'A class of assets, with what is known of each. The name of the file is its key.':
    'Eine Klasse von Assets, mit dem, was von jedem bekannt ist. Der Name der Datei ist ihr Schlüssel.',
  "When a team works. The name of the file is the calendar's key.":
    'Wann ein Team arbeitet. Der Name der Datei ist der Schlüssel des Kalenders.',
  'A service level: what is promised. The name of the file is its key.':
    'Ein Servicelevel: was versprochen ist. Der Name der Datei ist sein Schlüssel.',
  'What the service level of the same name says beyond its promises.':
    'Was der gleichnamige Servicelevel über seine Versprechen hinaus sagt.',
  'A ticket filled in advance.': 'Ein vorausgefülltes Ticket.',
  'A text that people send often, with what it changes. They find it by / where they write.':
    'Ein Text, der oft gesendet wird, mit dem, was er ändert. Zu finden mit / beim Schreiben.',
  'Several changes and a text that people make by one key.': 'Mehrere Änderungen und ein Text, mit einer Taste.',
  'A record of any kind filled in advance, with its tasks.':
    'Ein vorausgefüllter Datensatz beliebiger Art, mit seinen Aufgaben.',
  'What people fill in to ask for something that a service offers, and who has to agree.':
    'Was man ausfüllt, um zu bekommen, was ein Service anbietet, und wer zustimmen muss.',
  "Who has to agree to records that no form asks for, such as contracts. The name of the file is the kind's.":
    'Wer Datensätzen zustimmen muss, um die kein Formular bittet, etwa Verträgen. Die Datei heißt wie die Art.',
  'How the value of assets is reckoned, when the fiscal year begins, and on which days letters are sent.':
    'Wie der Wert von Assets berechnet wird, wann das Geschäftsjahr beginnt und an welchen Tagen Briefe abgehen.',
  'Requirements that controls serve.': 'Anforderungen, denen Kontrollen dienen.',
  'Figures side by side, and for whom they are.': 'Kennzahlen nebeneinander, und für wen sie sind.',
  'What mails say, by language and occasion.': 'Was in Mails steht, nach Sprache und Anlass.',
  'Which incidents are proposed as major ones, and how often people hear of one.':
    'Welche Störungen als schwere vorgeschlagen werden und wie oft darüber informiert wird.',
  'What stands above documents that people save or print.':
    'Was über Dokumenten steht, die gespeichert oder gedruckt werden.',
  'What Holdfast does by itself when something happens to a record.':
    'Was Holdfast von selbst tut, wenn mit einem Datensatz etwas geschieht.',
  'A record that is made again and again.': 'Ein Datensatz, der immer wieder angelegt wird.',
  'How risky a change is, and who decides on it.': 'Wie riskant eine Änderung ist, und wer darüber entscheidet.',
  'When changes are made, or when none are.': 'Wann Änderungen gemacht werden, oder wann keine.',
  'How the log of another system becomes incidents.': 'Wie aus dem Protokoll eines anderen Systems Störungen werden.',
  'A procedure in Markdown, with a head between two lines of three dashes.':
    'Eine Anleitung in Markdown, mit einem Kopf zwischen zwei Zeilen aus drei Strichen.',
  'What people should know about these files. Holdfast does not read it.':
    'Was Menschen über diese Dateien wissen sollten. Holdfast liest es nicht.',
  'which tasks have to be done before; left out: none':
    'welche Aufgaben vorher erledigt sein müssen; ohne Angabe: keine',
  'what has to be done for it, in this order': 'was dafür zu tun ist, in dieser Reihenfolge',
  'what is to be done': 'was zu tun ist',
  how: 'wie',
  "who does it: a team's name; left out: whoever has the record":
    'wer es macht: der Name eines Teams; ohne Angabe: wer den Datensatz hat',
  'what it is done among, such as Test': 'worunter es erledigt wird, etwa Test',
  'whether the record goes on only once it is done, where its life cycle asks for that':
    'ob es erst danach weitergeht, wo der Ablauf das verlangt',
};
