/** The server's built-in terms for connections. */
export const connectionWords: Readonly<Record<string, string>> = {
  'Only read': 'Nur lesen',
  'Read and write': 'Lesen und schreiben',
  Waits: 'Wartet',
  Sent: 'Gesendet',
  'Not delivered': 'Nicht zugestellt',
  'No longer needed': 'Nicht mehr nötig',
  'Opened a ticket': 'Hat ein Ticket eröffnet',
  'Became a reply': 'Wurde zur Antwort',
  'Became a note': 'Wurde zur Notiz',
  'Set aside': 'Beiseitegelegt',
};

export const connectionSentences: Readonly<Record<string, string>> = {
  'This needs {text}, which stands for what there is to tell.':
    'Hier fehlt {text}; es steht für das, was mitzuteilen ist.',
  'A text can name {name}, {number}, {title}, {by} and {text}.':
    'Ein Text kann {name}, {number}, {title}, {by} und {text} nennen.',
  'The certificate to trust cannot be read. Paste it whole, with its BEGIN and END lines.':
    'Das vertrauenswürdige Zertifikat ist nicht lesbar. Fügen Sie es ganz ein, mit den Zeilen BEGIN und END.',
  'Write the server as a name with a port, such as mail.example.org:993.':
    'Schreiben Sie den Server als Namen mit Port, etwa mail.example.org:993.',
  'The server does not answer, or not as expected. Check its name and port.':
    'Der Server antwortet nicht, oder nicht wie erwartet. Prüfen Sie Name und Port.',
  "The node does not trust the server's certificate. If it is your own, add it as the certificate to trust.":
    'Der Knoten vertraut dem Zertifikat des Servers nicht. Ist es Ihr eigenes, tragen Sie es als vertrauenswürdig ein.',
  'The server refuses the sign-in. Check the user name, and enter the secret again.':
    'Der Server lehnt die Anmeldung ab. Prüfen Sie den Benutzernamen und geben Sie das Geheimnis neu ein.',
  "Google's secret is the whole JSON key of a service account. Enter that.":
    'Das Geheimnis für Google ist der ganze JSON-Schlüssel eines Dienstkontos. Geben Sie ihn ein.',
  'The provider gives no token. Its secret may have run out, or the consent is missing.':
    'Der Anbieter gibt kein Token aus. Das Geheimnis kann abgelaufen sein, oder die Zustimmung fehlt.',
  "The folder cannot be opened. Check its name, and the account's rights in the mailbox.":
    'Der Ordner lässt sich nicht öffnen. Prüfen Sie seinen Namen und die Rechte des Kontos am Postfach.',
  'The server takes no mail from this address. Check the secret, and that the account may send as it.':
    'Der Server nimmt von dieser Adresse keine Mail an. Prüfen Sie das Geheimnis und ob das Konto so senden darf.',
  'Write the whole address, beginning with https://.': 'Schreiben Sie die ganze Adresse, mit https:// am Anfang.',
  'The search fails. Check its base and filter, and how many entries the account may read.':
    'Die Suche schlägt fehl. Prüfen Sie Basis und Filter, und wie viele Einträge das Konto lesen darf.',
  'This device knows no sync node yet. Wait until it is up to date.':
    'Dieses Gerät kennt noch keinen Sync-Knoten. Warten Sie, bis es auf dem Stand ist.',
  'Its secret is still missing.': 'Das Geheimnis fehlt noch.',
  'The secret was given for another server or certificate, or for other nodes. Enter it again.':
    'Das Geheimnis galt für einen anderen Server, ein anderes Zertifikat oder andere Knoten. Geben Sie es neu ein.',
  'The address says that it is gone (410). Change the webhook to have it called again.':
    'Die Adresse meldet, dass es sie nicht mehr gibt (410). Ändern Sie den Webhook, damit er wieder gerufen wird.',
  'More than a tenth would leave at once, so nothing was taken over. If that is right, raise the leavers allowed.':
    'Mehr als ein Zehntel ginge auf einmal, daher wurde nichts übernommen. Stimmt das, erhöhen Sie die erlaubten Abgänge.',
  'The last active administrator has left the directory but stays active. Make another person an administrator.':
    'Der letzte aktive Administrator hat das Verzeichnis verlassen, bleibt aber aktiv. Machen Sie eine weitere Person zum Administrator.',
  'It names a kind of records that there is not. Write them as incident, change, or by their letters: INC.':
    'Er nennt eine Art von Einträgen, die es nicht gibt. Schreiben Sie incident, change, oder das Kürzel: INC.',
  'The mail server limits sending from this mailbox, for example by a daily quota. Mail is retried for three days.':
    'Der Mailserver begrenzt den Versand aus diesem Postfach, etwa durch ein Tageslimit. Der Versand wird drei Tage lang erneut versucht.',
  'The mail server is throttling this mailbox. Holdfast waits as long as the server asks, and then continues.':
    'Der Mailserver drosselt dieses Postfach. Holdfast wartet so lange, wie der Server verlangt, und macht dann weiter.',
  'The mail server is temporarily unavailable. Holdfast keeps trying.':
    'Der Mailserver ist vorübergehend nicht verfügbar. Holdfast versucht es weiter.',
  'Microsoft 365 blocks this way of signing in. Enable Authenticated SMTP for the mailbox, and sign in with an app registration.':
    'Microsoft 365 sperrt diese Art der Anmeldung. Aktivieren Sie „Authentifiziertes SMTP“ für das Postfach und melden Sie sich mit einer App-Registrierung an.',
  'The sign-in works, but the mailbox is not available over IMAP. Enable IMAP for it, and check the permissions on the mailbox.':
    'Die Anmeldung gelingt, aber das Postfach ist über IMAP nicht erreichbar. Aktivieren Sie IMAP dafür und prüfen Sie die Berechtigungen am Postfach.',
  'A message cannot be read and is being retried. Other mail still arrives. Open it in a mail program, then move it out of the folder.':
    'Eine Nachricht ist nicht lesbar und wird erneut abgerufen. Andere Mails kommen weiter an. Öffnen Sie sie in einem Mailprogramm und verschieben Sie sie dann aus dem Ordner.',
  'A file of this reply has not reached the node yet. The mail goes out as soon as it has.':
    'Eine Datei dieser Antwort hat den Knoten noch nicht erreicht. Die Mail wird gesendet, sobald sie da ist.',
  'Something was refused. It is tried again for three days.':
    'Etwas wurde abgewiesen. Es wird drei Tage lang erneut versucht.',
  'The server offers no TLS on this port. Try 587 or 465.':
    'Der Server bietet auf diesem Port kein TLS. Versuchen Sie 587 oder 465.',
};
