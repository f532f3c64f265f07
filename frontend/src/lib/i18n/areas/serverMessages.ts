import { accessSentences } from './accessMessages';
import { changeWords } from './changeTerms';
import { configurationFiles } from './configurationFiles';
import { continuityPatterns, continuitySentences, continuityWords } from './continuityTerms';
import { faults } from './faults';
import { connectionSentences, connectionWords } from './connectionTerms';
import { figureSentences, figureWords } from './reportTerms';
import { governanceSentences, governanceWords } from './governanceTerms';
import { helpSentences } from './helpMessages';
import { monitoringSentences, monitoringWords } from './monitoringTerms';
import { starterWords } from './starterTerms';

/**
 * German translations of the server's messages, which are English and come with a code. Fixed messages are translated whole, messages with
 * names by pattern, and codes with a single meaning by code. Anything else stays in English.
 */
const fixedMessages: Record<string, string> = {
  ...configurationFiles,
  ...continuitySentences,
  ...monitoringSentences,
  ...helpSentences,
  ...governanceSentences,
  ...accessSentences,
  ...figureSentences,
  ...connectionSentences,
  'It is on hold. Take the hold off first, or cancel it.': 'Es ruht. Heben Sie das erst auf, oder brechen Sie es ab.',
  'Too many people are affected to tell each of them here. Copy the text into a mail.':
    'Es sind zu viele betroffen, um sie hier einzeln zu benachrichtigen. Kopieren Sie den Text in eine E-Mail.',
  'This is not a valid calendar file. Choose an iCalendar (.ics) file.':
    'Das ist keine gültige Kalenderdatei. Wählen Sie eine iCalendar-Datei (.ics).',
  'This calendar file is larger than 4 MB. Export a shorter period.':
    'Diese Kalenderdatei ist größer als 4 MB. Exportieren Sie einen kürzeren Zeitraum.',
  'This calendar file has no events with a start and an end.':
    'Diese Kalenderdatei enthält keine Termine mit Beginn und Ende.',
  'This calendar file has no all-day events.': 'Diese Kalenderdatei enthält keine ganztägigen Termine.',
  'This calendar file has more than 10,000 holidays. Export fewer of them.':
    'Diese Kalenderdatei enthält mehr als 10.000 Feiertage. Exportieren Sie weniger.',
  'The events in this file repeat more than 200,000 times. Export fewer of them.':
    'Die Termine dieser Datei wiederholen sich mehr als 200.000-mal. Exportieren Sie weniger Termine.',
  'The end lies before the start. Correct one of the two.':
    'Das Ende liegt vor dem Beginn. Berichtigen Sie eines von beiden.',
  'Up to date.': 'Aktuell.',
  "This device's copy of the attachment is damaged. It is downloaded again as soon as a device that has it is connected.":
    'Die Kopie des Anhangs auf diesem Gerät ist beschädigt. Sie wird erneut heruntergeladen, sobald ein Gerät verbunden ist, das den Anhang hat.',
  "The link could not be opened. Choose a default browser or mail program in the system's settings.":
    'Der Link konnte nicht geöffnet werden. Legen Sie in den Systemeinstellungen einen Standardbrowser oder ein Mailprogramm fest.',
  'This macro is not for records of this kind.': 'Dieses Makro ist nicht für Datensätze dieser Art.',
  'These two are one already. Undo that merge first to have it the other way round.':
    'Diese beiden sind schon eins. Trennen Sie sie erst, wenn es umgekehrt sein soll.',
  'An open ticket cannot be merged into one that is resolved or closed. Reopen that ticket first, or link the two.':
    'Ein offenes Ticket lässt sich nicht mit einem gelösten oder geschlossenen zusammenführen. Öffnen Sie jenes zuerst wieder, oder verknüpfen Sie die beiden.',
  'One of the files is not attached to this record. Attach it first, or leave it out.':
    'Eine der Dateien ist nicht an diesen Eintrag angehängt. Hängen Sie sie zuerst an, oder lassen Sie sie weg.',
  'A file of an internal note cannot be sent with a reply. Attach it to the reply as a new file.':
    'Eine Datei aus einer internen Notiz kann nicht mit einer Antwort gesendet werden. Hängen Sie sie als neue Datei an die Antwort an.',
  'The files of a reply can be at most 25 MiB in total. Remove some, or send a link instead.':
    'Die Dateien einer Antwort dürfen zusammen höchstens 25 MiB groß sein. Entfernen Sie einige, oder senden Sie einen Link.',
  'Only a ticket can take in another ticket. Link the two instead.':
    'Nur ein Ticket kann ein anderes aufnehmen. Verknüpfen Sie die beiden stattdessen.',
  'The ticket that would take it in is archived. Bring that one back first.':
    'Das Ticket, das es aufnehmen soll, ist archiviert. Holen Sie es erst zurück.',
  'The ticket that would take it in was moved to another site. Move this one there, then merge them.':
    'Das Ticket, das es aufnehmen soll, wurde an einen anderen Standort verschoben. Verschieben Sie dieses dorthin, dann führen Sie sie zusammen.',
  "The two tickets belong to different sites. Move one to the other's site, then merge them.":
    'Die beiden Tickets gehören zu verschiedenen Standorten. Verschieben Sie eines zum Standort des anderen, dann führen Sie sie zusammen.',
  'This file is JSON, but no export of Holdfast. Have the other program save its list as CSV or XLSX, and import that.':
    'Diese Datei ist JSON, aber kein Export von Holdfast. Speichern Sie die Liste im anderen Programm als CSV oder XLSX, und importieren Sie die.',
  'The file is a PDF, which holds no table that can be read. Save the list as CSV or XLSX in the tool that it comes from.':
    'Die Datei ist ein PDF; daraus lässt sich keine Tabelle lesen. Speichern Sie die Liste in ihrem Werkzeug als CSV oder XLSX.',
  'The file is a picture. Save the list as CSV or XLSX in the tool that it comes from.':
    'Die Datei ist ein Bild. Speichern Sie die Liste in ihrem Werkzeug als CSV oder XLSX.',
  'The file is a database. Save the list as CSV or XLSX in the program that it belongs to.':
    'Die Datei ist eine Datenbank. Speichern Sie die Liste im Programm, zu dem sie gehört, als CSV oder XLSX.',
  'The file is a text document. Save the table in it as CSV or XLSX.':
    'Die Datei ist ein Textdokument. Speichern Sie die Tabelle daraus als CSV oder XLSX.',
  'The file is packed. Unpack it, and choose the table in it.':
    'Die Datei ist gepackt. Entpacken Sie sie, und wählen Sie die Tabelle daraus.',
  'The file is a web page or XML, whatever its name says. Open it in a spreadsheet and save it as XLSX or CSV.':
    'Die Datei ist eine Webseite oder XML, was auch ihr Name sagt. Öffnen Sie sie in einer Tabellenkalkulation und speichern Sie sie als XLSX oder CSV.',
  'The workbook has a password. Open it, save it without one, and choose that file.':
    'Die Arbeitsmappe hat ein Kennwort. Öffnen Sie sie, speichern Sie sie ohne Kennwort, und wählen Sie diese Datei.',
  'The file is a workbook of Excel before 2007 (.xls). Open it, save it as .xlsx or CSV, and choose that file.':
    'Die Datei ist eine Arbeitsmappe von Excel vor 2007 (.xls). Öffnen Sie sie, speichern Sie sie als .xlsx oder CSV, und wählen Sie diese Datei.',
  'The file is an OpenDocument table (.ods). Open it, save it as .xlsx or CSV, and choose that file.':
    'Die Datei ist eine OpenDocument-Tabelle (.ods). Öffnen Sie sie, speichern Sie sie als .xlsx oder CSV, und wählen Sie diese Datei.',
  "The file is what GLPI's agent tells of one device. Have Holdfast find out itself what the file is, and the device comes in as an asset.":
    'Die Datei ist, was der Agent von GLPI über ein Gerät meldet. Lassen Sie Holdfast selbst herausfinden, was die Datei ist; dann kommt das Gerät als Asset herein.',
  'An administrator shut this device out. Nobody shares with it any more; what is on it is kept. Ask an administrator.':
    'Die Administration hat dieses Gerät gesperrt. Niemand teilt mehr mit ihm; was darauf ist, bleibt erhalten. Fragen Sie die Administration.',
  'The other device ended the connection; perhaps it works offline. It is tried again.':
    'Das andere Gerät hat die Verbindung beendet; vielleicht arbeitet es offline. Es wird wieder versucht.',
  'The agreed changes in the bundle were agreed by nodes that a recovery of the cluster has replaced. What is not agreed here was taken as changes that wait, to be agreed anew.':
    'Die vereinbarten Änderungen darin stammen von Knoten, ohne die der Standort neu begonnen hat. Was hier noch nicht vereinbart ist, wurde als wartende Änderung übernommen und wird neu vereinbart.',
  'This device has agreed changes that the recovered cluster does not have, so it takes the agreed state from a node only: let it meet one, or read a bundle that a node has made for it. Changes that wait were taken.':
    'Dieses Gerät hat vereinbarte Änderungen, die dem neu begonnenen Standort fehlen. Vereinbartes nimmt es deshalb nur von einem Knoten: Verbinden Sie es mit einem, oder lesen Sie einen Stick, den ein Knoten für es geschrieben hat. Wartende Änderungen wurden übernommen.',
  'The cluster was recovered since this device or the one that wrote the bundle last took part. Agreed changes were left out; changes that wait were taken.':
    'Der Standort hat neu begonnen, seit dieses Gerät oder das schreibende zuletzt dabei war. Vereinbarte Änderungen wurden ausgelassen, wartende übernommen.',
  'Some of the bundle builds on agreed changes that this device lacks. Make a bundle with all agreed changes on the other device, or let the two meet.':
    'Ein Teil davon baut auf vereinbarten Änderungen auf, die diesem Gerät fehlen. Schreiben Sie auf dem anderen Gerät einen Stick mit allen vereinbarten Änderungen, oder verbinden Sie die beiden.',
  'The device that wrote the bundle was shut out. The changes in it are signed by their authors and were taken; agreed changes are taken from other devices only.':
    'Das Gerät, das den Stick geschrieben hat, wurde gesperrt. Die wartenden Änderungen darauf sind von ihren Urhebern unterschrieben und wurden übernommen; vereinbarte kommen nur von anderen Geräten.',
  'The certificate of the device that wrote the bundle had run out. The changes in it are signed by their authors and were taken; agreed changes are taken from other devices only.':
    'Der Ausweis des Geräts, das den Stick geschrieben hat, war abgelaufen. Die wartenden Änderungen darauf sind von ihren Urhebern unterschrieben und wurden übernommen; vereinbarte kommen nur von anderen Geräten.',
  'Everything is shared.': 'Alles ist geteilt.',
  'Sharing…': 'Wird geteilt…',
  '1 change waiting.': '1 Änderung wartet.',
  'All stored data was read and is whole.': 'Alle gespeicherten Daten wurden gelesen und sind heil.',
  'This kind of record has no such status.': 'Diese Art von Eintrag hat keinen solchen Status.',
  'The clock agrees with what others wrote.': 'Die Uhr passt zu dem, was andere geschrieben haben.',
  'The data folder is on a local disk.': 'Der Datenordner liegt auf einem eigenen Datenträger.',
  'There is room on the disk.': 'Auf dem Datenträger ist Platz.',
  'There is a recovery key.': 'Es gibt einen Wiederherstellungsschlüssel.',
  'The last backup is less than a week old.': 'Das letzte Backup ist jünger als eine Woche.',
  'There is one node. When it is gone, nothing can be agreed until it is back; work goes on and is kept. Three nodes survive the loss of one.':
    'Es gibt einen Knoten. Ist er weg, wird bis zu seiner Rückkehr nichts vereinbart; die Arbeit geht weiter und bleibt erhalten. Drei Knoten überstehen den Verlust eines Knotens.',
  'There are two nodes. When one of them is lost, nothing can be agreed until it is back. Add a third one.':
    'Es gibt zwei Knoten. Geht einer verloren, wird bis zu seiner Rückkehr nichts vereinbart. Fügen Sie einen dritten hinzu.',
  'This name is too long for a device. Choose a shorter one.':
    'Dieser Name ist zu lang für ein Gerät. Wählen Sie einen kürzeren.',
  'An even number of nodes survives no more losses than one node fewer. Add one, or take one out.':
    'Eine gerade Zahl von Knoten übersteht nicht mehr Ausfälle als einer weniger. Fügen Sie einen hinzu, oder nehmen Sie einen heraus.',
  'This change waits for nothing that is gone; it goes on by itself. Nothing was given up.':
    'Diese Änderung wartet auf nichts Verlorenes; sie geht von selbst weiter. Nichts wurde aufgegeben.',
  'This change is not on this device any more. Somebody may have given it up already.':
    'Diese Änderung ist nicht mehr auf diesem Gerät. Vielleicht hat sie schon jemand aufgegeben.',
  'This change is not on this device any more. Somebody may have settled it already.':
    'Diese Änderung ist nicht mehr auf diesem Gerät. Vielleicht hat sie schon jemand erledigt.',
  'This change is about several records at once. Make it again on each of them.':
    'Diese Änderung betrifft mehrere Datensätze auf einmal. Machen Sie sie an jedem noch einmal.',
  'This change cannot be read here, so it cannot be tried again.':
    'Diese Änderung ist hier nicht lesbar und lässt sich nicht noch einmal versuchen.',
  'Somebody has it by now. Look at the record, and ask them or assign it anew.':
    'Inzwischen hat es jemand. Sehen Sie nach, und fragen Sie die Person oder weisen Sie es neu zu.',
  'This device cannot make a recovery key: only a sync node can. Make it there.':
    'Dieses Gerät kann keinen Wiederherstellungsschlüssel erstellen, das kann nur ein Knoten. Erstellen Sie ihn dort.',
  'Your roles do not allow you to look after nodes, devices and backups. Ask an administrator.':
    'Ihre Rollen erlauben nicht, sich um Knoten, Geräte und Backups zu kümmern. Fragen Sie die Administration.',
  'No node leads the group, so none can be taken out. Try again in a minute. If it stays so, start the nodes that do not answer; if most of them are gone for good, begin the site anew with holdfast recover.':
    'Kein Knoten führt die Gruppe, also lässt sich keiner herausnehmen. Versuchen Sie es in einer Minute wieder. Bleibt es so, starten Sie die Knoten, die nicht antworten; sind die meisten endgültig verloren, beginnen Sie den Standort mit holdfast recover neu.',
  'Nothing of the database is missing.': 'Von der Datenbank fehlt nichts.',
  'The permissions could not be read. Try the change again.':
    'Die Rechte ließen sich nicht lesen. Bitte die Änderung noch einmal versuchen.',
  'The device that made this change is not enrolled here.': 'Das Gerät dieser Änderung ist hier nicht bekannt.',
  'The device that made this change was shut out. An administrator can look at the change and take over what is right.':
    'Das Gerät dieser Änderung wurde ausgeschlossen. Die Administration kann die Änderung ansehen und übernehmen, was stimmt.',
  'The device that made this change was lost or broken into. The change is kept apart; nobody has to believe it.':
    'Das Gerät dieser Änderung ging verloren oder ist in fremder Hand. Die Änderung wird getrennt aufbewahrt; niemand muss ihr glauben.',
  'The change names somebody who does not work on this device.':
    'Die Änderung nennt jemanden, der nicht an diesem Gerät arbeitet.',
  'This change cannot be read or applied. It is kept, and nothing else is held up by it.':
    'Diese Änderung ist nicht lesbar und nicht anwendbar. Sie bleibt erhalten und hält nichts anderes auf.',
  'Somebody else was first; it is free again now. Look at the record, and take it if it is still yours to do.':
    'Jemand anderes war schneller; jetzt ist es wieder frei. Sehen Sie nach, und übernehmen Sie es, wenn es noch Ihre Aufgabe ist.',
  'The change was made by a newer Holdfast. Update the sync nodes, then send it again.':
    'Die Änderung stammt von einem neueren Holdfast. Aktualisieren Sie die Knoten und senden Sie sie noch einmal.',
  'The record that this changes does not exist.': 'Den Datensatz dieser Änderung gibt es nicht.',
  'The record that this changes belongs to another part of the organisation.':
    'Der Datensatz dieser Änderung gehört zu einem anderen Teil der Organisation.',
  'This record was created before.': 'Diesen Datensatz gab es schon.',
  'The sync nodes do not know this kind of record. Update them, then send the change again.':
    'Die Knoten kennen diese Art von Datensatz nicht. Aktualisieren Sie sie und senden Sie die Änderung noch einmal.',
  'The change treats a field as something that it is not. Update the device that made it.':
    'Die Änderung behandelt ein Feld als etwas anderes, als es ist. Aktualisieren Sie das Gerät, von dem sie kommt.',
  'When the ticket is due follows from its service level. To set another time, say why in the same step.':
    'Wann das Ticket fällig ist, folgt aus seinem Servicelevel. Um eine andere Zeit zu setzen, sagen Sie im selben Schritt, warum.',
  'The priority follows from impact and urgency. To set another one, say why in the same step.':
    'Die Priorität folgt aus Auswirkung und Dringlichkeit. Wer eine andere setzt, sagt im selben Schritt warum.',
  'It came with the import.': 'Sie kam mit dem Import.',
  'It follows from impact and urgency, and one of them is missing.':
    'Sie folgt aus Auswirkung und Dringlichkeit, und eines davon fehlt.',
  'Say in a sentence why it is removed, without repeating it: the reason stays.':
    'Sagen Sie in einem Satz, warum es entfernt wird, ohne es zu wiederholen: Der Grund bleibt stehen.',
  'This record is not agreed yet. Remove it once it is.':
    'Dieser Datensatz ist noch nicht vereinbart. Entfernen Sie es, sobald er es ist.',
  'This is not agreed yet. Remove it once it is.':
    'Das ist noch nicht vereinbart. Entfernen Sie es, sobald es das ist.',
  'This record is not on this device. It may belong to a site that this device does not share, or the link may be wrong.':
    'Dieser Datensatz ist nicht auf diesem Gerät. Er gehört vielleicht zu einem Standort, den es nicht teilt, oder der Link stimmt nicht.',
  'This ticket is archived. Bring it back first, then move it.':
    'Dieses Ticket ist archiviert. Holen Sie es zuerst zurück, dann verschieben Sie es.',
  'Name another site to move the ticket to.': 'Nennen Sie einen anderen Standort, an den das Ticket soll.',
  'A ticket is moved to another site by the step for that alone, not by changing its fields.':
    'Ein Ticket wird nur durch den Schritt dafür an einen anderen Standort verschoben, nicht durch Ändern seiner Felder.',
  'The ticket can only be moved to another site.': 'Das Ticket kann nur an einen anderen Standort verschoben werden.',
  'This is the node that you ask. It says itself where it is reached: start it with --listen or --advertise.':
    'Das ist der Knoten, den Sie fragen. Er sagt selbst, wo er erreichbar ist: Starten Sie ihn mit --listen oder --advertise.',
  'This device is not known here.': 'Dieses Gerät ist hier nicht bekannt.',
  'The site needs a name, such as Lyon office.': 'Der Standort braucht einen Namen, etwa Niederlassung Lyon.',
  'Holdfast needs your name, so that others see who did what.':
    'Holdfast braucht Ihren Namen, damit andere sehen, wer was getan hat.',
  'There is nothing to send yet: write something first.': 'Es gibt noch nichts zu senden: Schreiben Sie zuerst etwas.',
  'No sync node could agree to the change in time. It is kept; try again when the nodes are back.':
    'Kein Knoten konnte der Änderung rechtzeitig zustimmen. Sie bleibt erhalten; versuchen Sie es, sobald die Knoten zurück sind.',
  'This data folder holds data that is not encrypted, and it stays so. Choose another folder to start with encryption.':
    'Dieser Datenordner enthält unverschlüsselte Daten, und das bleibt so. Wählen Sie für die Verschlüsselung einen anderen Ordner.',
};

type Words = readonly string[];

const patterns: readonly [RegExp, (...m: Words) => string][] = [
  ...continuityPatterns,
  [
    /^Line (\d+) of this calendar file is not valid\. Export the calendar again\.$/,
    (line) => `Zeile ${line ?? ''} dieser Kalenderdatei ist ungültig. Exportieren Sie den Kalender erneut.`,
  ],
  [
    /^The event “(.*)” has a date that cannot be read \((.*)\)\. Correct or remove that event\.$/,
    (name, date) =>
      `Der Termin „${name ?? ''}“ hat ein unlesbares Datum (${date ?? ''}). Korrigieren oder entfernen Sie diesen Termin.`,
  ],
  [
    /^The event “(.*)” repeats more often than daily, or by a rule that cannot be read\. /,
    (name) =>
      `Der Termin „${name ?? ''}“ wiederholt sich öfter als täglich oder nach einer unlesbaren Regel. Exportieren Sie ihn als Einzeltermine.`,
  ],
  [/^It answers with status (\d+)\.$/, (status) => `Die Antwort hat den Status ${status ?? ''}.`],
  [/^(\d+) changes waiting\.$/, (n) => `${n ?? ''} Änderungen warten.`],
  [
    /^The inventory has no device name, serial number or asset tag, and matches no known asset\. Import a full inventory of the device\.$/,
    () =>
      'Das Inventar enthält weder Gerätenamen noch Seriennummer oder Inventarnummer und passt zu keinem bekannten Asset. Importieren Sie ein vollständiges Inventar des Geräts.',
  ],
  [
    /^No column holds the (title|name)\. There are: (.*)\. Say which one does\.$/,
    (field, columns) =>
      `Keine Spalte enthält den ${field === 'name' ? 'Namen' : 'Titel'}. Es gibt: ${columns ?? ''}. Sagen Sie, welche es ist.`,
  ],
  [
    /^Cut off since (.+) — everything you do is kept and shared when a peer is back\.$/,
    (at) =>
      `Getrennt seit ${at ?? ''} — alles, was Sie tun, bleibt erhalten und wird geteilt, sobald ein anderes Gerät zurück ist.`,
  ],
  [
    /^Working offline since (.+) — everything you do is kept and shared when you go online again\.$/,
    (at) =>
      `Offline seit ${at ?? ''} — alles, was Sie tun, bleibt erhalten und wird geteilt, sobald Sie wieder online gehen.`,
  ],
  [
    /^This site was begun anew without this node, which decides nothing any more\. It hands over what the others lack: (\d+) changes? waiting\.$/,
    (n) =>
      `Dieser Standort wurde ohne diesen Knoten neu begonnen; er entscheidet nichts mehr. Er übergibt, was den anderen fehlt: ${n === '1' ? '1 Änderung wartet' : `${n ?? ''} Änderungen warten`}.`,
  ],
  [
    /^This site was begun anew without this node, which decides nothing any more\. To make it a node again, stop it and run holdfast rejoin with an invite for a node\.$/,
    () =>
      'Dieser Standort wurde ohne diesen Knoten neu begonnen; er entscheidet nichts mehr. Soll er wieder ein Knoten werden, beenden Sie ihn und starten Sie holdfast rejoin mit einer Einladung für einen Knoten.',
  ],
  [
    /^This node appears to have been restored from an old copy: .+? hold \((.+)\)\. It has stopped issuing ticket numbers while it recovers them\. Your work is saved\. Keep those devices connected\.$/,
    (devices) =>
      `Dieser Knoten wurde offenbar aus einer alten Kopie wiederhergestellt: Ihm fehlen bestätigte Änderungen, die andere Geräte haben (${devices ?? ''}). Bis er sie zurückgeholt hat, vergibt er keine Ticketnummern. Ihre Arbeit ist gespeichert. Lassen Sie diese Geräte verbunden.`,
  ],
  [
    /^This node appears to have been restored from an old copy: .+? hold \((.+)\)\. It has stopped issuing ticket numbers\. Your work is saved\. An administrator needs to follow "holdfast runbook restored-node"\.$/,
    (devices) =>
      `Dieser Knoten wurde offenbar aus einer alten Kopie wiederhergestellt: Ihm fehlen bestätigte Änderungen, die andere Geräte haben (${devices ?? ''}). Er vergibt keine Ticketnummern mehr. Ihre Arbeit ist gespeichert. Die Administration muss „holdfast runbook restored-node“ befolgen.`,
  ],
  [
    /^This node appears to have been restored from an old copy: .+? hold \((.+)\)\. Ticket numbers may be issued twice\. An administrator needs to follow "holdfast runbook restored-node"\.$/,
    (devices) =>
      `Dieser Knoten wurde offenbar aus einer alten Kopie wiederhergestellt: Ihm fehlen bestätigte Änderungen, die andere Geräte haben (${devices ?? ''}). Ticketnummern werden möglicherweise doppelt vergeben. Die Administration muss „holdfast runbook restored-node“ befolgen.`,
  ],
  [
    /^A part of the stored data was damaged\. It comes back from what this computer noted and from other devices; the damaged files are kept in (.+)\.$/,
    (folder) =>
      `Ein Teil der gespeicherten Daten war beschädigt. Er kommt aus den Aufzeichnungen dieses Rechners und von anderen Geräten zurück; die beschädigten Dateien liegen in ${folder ?? ''}.`,
  ],
  [
    /^This computer's clock says (\S+), but changes from (\S+) are here already\. Set the clock; nothing is refused because of it\.$/,
    (now, newest) =>
      `Die Uhr dieses Rechners sagt ${now ?? ''}, doch es gibt hier schon Änderungen vom ${newest ?? ''}. Stellen Sie die Uhr; deshalb wird nichts abgelehnt.`,
  ],
  [
    /^The last backup is (\d+) days old\. Make a new one\.$/,
    (days) => `Das letzte Backup ist ${days ?? ''} Tage alt. Machen Sie ein neues.`,
  ],
  [
    /^The node (.+) does not answer\. See whether it runs; if it is gone for good, remove it\.$/,
    (name) =>
      `Der Knoten ${name ?? ''} antwortet nicht. Sehen Sie nach, ob er läuft; ist er endgültig verloren, entfernen Sie ihn.`,
  ],
  [
    /^Did you mean (.+)\? Then ask for an invite for that person, so that your tickets and roles are yours here, too\. If you are somebody else, say that you are new\.$/,
    (names) =>
      `Meinten Sie ${(names ?? '').replaceAll(' or ', ' oder ')}? Dann bitten Sie um eine Einladung für diese Person, damit Ihre Tickets und Rollen auch hier Ihre sind. Sind Sie jemand anderes, sagen Sie, dass Sie neu sind.`,
  ],
  [
    /^These changes have to be approved first, or taken out: (.+)\.$/,
    (titles) => `Diese Änderungen müssen erst genehmigt oder herausgenommen sein: ${titles ?? ''}.`,
  ],
  [
    /^These tasks have to be done first, or marked as not needed: (.+)\.$/,
    (titles) => `Diese Aufgaben müssen erst erledigt oder als nicht nötig markiert sein: ${titles ?? ''}.`,
  ],
  [
    /^Nothing is changed during “(.+)”\. Choose another time; only an emergency goes on then\.$/,
    (label) =>
      `Während „${label ?? ''}“ wird nichts geändert. Wählen Sie eine andere Zeit; nur ein Notfall geht dann weiter.`,
  ],
  [
    /^(?:The attachment "(.+)" of (.+)|An attachment) is missing\. Its damaged copy is (.+)\. Connect a device that has the file, or attach it again\.$/,
    (name, record, path) =>
      `${name === undefined ? 'Ein Anhang' : `Der Anhang „${name}“ von ${record ?? ''}`} fehlt. Die beschädigte Kopie liegt unter ${path ?? ''}. Verbinden Sie ein Gerät, das die Datei hat, oder hängen Sie sie erneut an.`,
  ],
  [/^Damaged parts of the stored data: (\d+)\.$/, (n) => `Beschädigte Teile der gespeicherten Daten: ${n ?? ''}.`],
  [
    /^The node (.+) has no vote: it is new, or its data was damaged, and takes over what the others have\. It gets its vote by itself\.$/,
    (name) =>
      `Der Knoten ${name ?? ''} hat keine Stimme: Er ist neu, oder seine Daten waren beschädigt, und er übernimmt, was die anderen haben. Seine Stimme bekommt er von selbst.`,
  ],
  [
    /^Impact (.+), urgency (.+)\.$/,
    (impact, urgency) => `Auswirkung ${germanWord(impact)}, Dringlichkeit ${germanWord(urgency)}.`,
  ],
  [
    /^It is (.+) by now, so it cannot become (.+)\.$/,
    (now, to) => `Es ist inzwischen „${germanWord(now)}“ und kann nicht „${germanWord(to)}“ werden.`,
  ],
  [/^It is ([^,]+) already\.$/, (now) => `Es ist schon „${germanWord(now)}“.`],
  [/^It is ([^,]+), which is final\.$/, (now) => `Es ist „${germanWord(now)}“, und dabei bleibt es.`],
  [
    /^It is (.+) and cannot become (.+) from there; it can become (.+)\.$/,
    (now, to, ways) =>
      `Es ist „${germanWord(now)}“ und kann von da nicht „${germanWord(to)}“ werden; möglich: ${germanWords(ways)}.`,
  ],
  [
    /^Claimed by (.+) on (.+) at (.+) UTC\.$/,
    (who, day, at) => `Übernommen von ${who ?? ''}, ${day ?? ''}, ${at ?? ''} UTC.`,
  ],
  [/^A new record starts as (.+)\.$/, (state) => `Ein neuer Datensatz beginnt als „${germanWord(state)}“.`],
  [
    /^A new (.+) needs: (.+)\. Fill them in and save again\.$/,
    (_kind, fields) => `Es fehlt noch: ${fields ?? ''}. Bitte ausfüllen und noch einmal speichern.`,
  ],
  [
    /^"(.+)" is a step for (.+)\.$/,
    (step, roles) => `„${germanWord(step)}“ ist ein Schritt für: ${germanWords(roles)}.`,
  ],
  [
    /^Your role \((.+)\) may not (.+); this needs (.+)\.$/,
    (held, _what, needed) => `Ihre Rolle (${germanWords(held)}) erlaubt das nicht; nötig ist: ${germanWords(needed)}.`,
  ],
  [
    /^You have no role that this site knows, so you may not (.+); this needs (.+)\.$/,
    (_what, needed) => `Sie haben keine Rolle, die dieser Standort kennt; nötig ist: ${germanWords(needed)}.`,
  ],
  [
    /^The device at (.+) could not be reached, or ended the connection\. It is tried again\.$/,
    (address) =>
      `Das Gerät unter ${address ?? ''} war nicht erreichbar oder hat die Verbindung beendet. Es wird wieder versucht.`,
  ],
  [
    /^The request does not fit this operation: (.+)\.$/,
    (why) => `Die Anfrage passt nicht zu diesem Vorgang: ${why ?? ''}.`,
  ],
  [/^(.+) cannot be empty\.$/, (field) => `„${field ?? ''}“ darf nicht leer sein.`],
  [
    /^This device's data was put back to how it was on (.+)\. What you had shared since then comes back/,
    (at) =>
      `Die Daten dieses Geräts wurden auf den Stand vom ${at ?? ''} zurückgesetzt. Was Sie seitdem geteilt hatten, kommt von anderen Geräten zurück, jede Änderung einmal. Was Sie nicht geteilt hatten, liegt nur in den ersetzten Daten: Wenn Sie sie noch haben, starten Sie Holdfast einmal darauf mit --data, warten Sie, bis es aktuell ist, und arbeiten Sie dann hier weiter.`,
  ],
  [
    /^(.+) does not take "(.*)"\. Choose one of: (.+)\.$/,
    (field, value, choices) => `„${field ?? ''}“ nimmt „${value ?? ''}“ nicht an. Möglich sind: ${choices ?? ''}.`,
  ],
  [/^(.+) does not take this value\.$/, (field) => `„${field ?? ''}“ nimmt diesen Wert nicht an.`],
  [
    /^(\d+) (minutes?|hours?|days?|working days?)(, end of day)? from (.+) by the calendar (.+) \((.+)\)\.$/,
    (n, unit, end, from, calendar, zone) =>
      `${n ?? ''} ${units[unit ?? ''] ?? unit ?? ''}${(end ?? '') === '' ? '' : ', Tagesende'} ab ${from ?? ''} nach dem Kalender ${calendar ?? ''} (${zone ?? ''}).`,
  ],
  [
    /^The order can name only members of the rota, each of them once\.$/,
    () => 'Die Reihenfolge darf nur Mitglieder der Bereitschaft nennen, jedes einmal.',
  ],
  [/^Paused since (.+)\.$/, (from) => `Angehalten seit ${from ?? ''}.`],
  [/^Counted: (\d+) more windows\.$/, (n) => `Gezählt: ${n ?? ''} weitere Zeiträume.`],
  [/^Counted: (.+) to (.+)\.$/, (from, to) => `Gezählt: ${from ?? ''} bis ${to ?? ''}.`],
  [
    /^Due time set by hand: (\S+ \S+ \S+)\. (.*)$/,
    (due, reason) => `Fälligkeit von Hand gesetzt: ${due ?? ''}. ${reason ?? ''}`,
  ],
  [/^Special day: (.+)\.$/, (day) => `Besonderer Tag: ${day ?? ''}.`],
  [
    /^It was moved to (\S+)(?: as (\S+))? before this change was agreed\. What was said in it went along; make the rest of it there if it is still right\.$/,
    (site, number) =>
      `Es wurde nach ${site ?? ''} verschoben${number === undefined ? '' : ` (als ${number})`}, bevor diese Änderung vereinbart war. Was darin gesagt wurde, ging mit; holen Sie den Rest dort nach, wenn er noch stimmt.`,
  ],
  [
    /^This ticket was moved to (\S+)\. Go on with (\S+) there; here you can still add a note\.$/,
    (site, number) =>
      `Dieses Ticket wurde nach ${site ?? ''} verschoben. Machen Sie dort mit ${number === 'it' ? 'ihm' : (number ?? '')} weiter; hier können Sie noch eine Notiz hinzufügen.`,
  ],
  [
    /^This device is not for the site (\S+), so it cannot move tickets there\. An administrator can add the site to it\.$/,
    (site) =>
      `Dieses Gerät ist nicht für den Standort ${site ?? ''}, kann also keine Tickets dorthin verschieben. Die Administration kann ihm den Standort hinzufügen.`,
  ],
  [
    /^The device on which this was asked for is not for the site (\S+), so it cannot move tickets there\.$/,
    (site) =>
      `Das Gerät, von dem das kam, ist nicht für den Standort ${site ?? ''}, kann also keine Tickets dorthin verschieben.`,
  ],
  [
    /^"(.+)" is not an address\. Write host and port, such as (\S+)\.$/,
    (given, example) => `„${given ?? ''}“ ist keine Adresse. Schreiben Sie Rechner und Port, etwa ${example ?? ''}.`,
  ],
  [
    /^"(.+)" is not the code of a site\. Use letters and digits, such as LYO\.$/,
    (given) => `„${given ?? ''}“ ist kein Kürzel eines Standorts. Nehmen Sie Buchstaben und Ziffern, etwa LYO.`,
  ],
  [
    /^Paused: (.+) still going on, (.+) of open time\.$/,
    (from, open) => `Angehalten: seit ${from ?? ''}, ${open ?? ''} Servicezeit.`,
  ],
  [
    /^Paused: (.+) until (.+), (.+) of open time\.$/,
    (from, to, open) => `Angehalten: ${from ?? ''} bis ${to ?? ''}, ${open ?? ''} Servicezeit.`,
  ],
  [
    /^Two copies of the device (.+) wrote under one name\. Nothing is lost; if both are in use, let one of them join anew\.$/,
    (name) =>
      `Zwei Kopien des Geräts ${name ?? ''} haben unter einem Namen geschrieben. Nichts ist verloren; sind beide in Gebrauch, lassen Sie eine neu beitreten.`,
  ],
  [/^Policy: (.+)\.$/, (policy) => `Regel: ${policyName(policy)}.`],
];

const units: Record<string, string> = {
  minute: 'Minute',
  minutes: 'Minuten',
  hour: 'Stunde',
  hours: 'Stunden',
  day: 'Tag',
  days: 'Tage',
  'working day': 'Arbeitstag',
  'working days': 'Arbeitstage',
};

/** The server's built-in terms: states of services and articles, and choices and SLA clocks that are not configurable. */
const labels: Record<string, string> = {
  ...changeWords,
  ...continuityWords,
  ...monitoringWords,
  ...governanceWords,
  ...figureWords,
  ...connectionWords,
  Draft: 'Entwurf',
  'In review': 'In Prüfung',
  Assess: 'Prüfen',
  'Look for the cause': 'Ursache suchen',
  'Root cause analysis': 'Ursachenanalyse',
  'Begin the fix': 'Behebung beginnen',
  'Fix in progress': 'Wird behoben',
  'Back to the analysis': 'Zurück zur Analyse',
  'Accept the risk': 'Risiko akzeptieren',
  'Analyse again': 'Noch einmal analysieren',
  'Mark as duplicate': 'Als Duplikat kennzeichnen',
  'Fix applied': 'Behoben',
  'Risk accepted': 'Risiko akzeptiert',
  'incidents that were held for it are resolved': 'was darauf wartet, wird gelöst',
  'it stays as it is, for a reason': 'es bleibt, wie es ist, aus einem Grund',
  Published: 'Veröffentlicht',
  Retired: 'Außer Dienst',
  'Ask for review': 'Um Prüfung bitten',
  Publish: 'Veröffentlichen',
  Retire: 'Außer Dienst stellen',
  'Back to draft': 'Zurück zum Entwurf',
  'Review again': 'Erneut prüfen',
  'Take up again': 'Wieder aufnehmen',
  Pipeline: 'Geplant',
  Live: 'In Betrieb',
  'Go live': 'In Betrieb nehmen',
  'Plan again': 'Wieder planen',
  // tasks
  'To do': 'Zu erledigen',
  Done: 'Erledigt',
  'Not needed': 'Nicht nötig',
  'To do again': 'Wieder zu erledigen',
  'Its turn comes later': 'Kommt später dran',
  Later: 'Später',
  'Begin all the same': 'Trotzdem beginnen',
  // assets
  Ordered: 'Bestellt',
  'In stock': 'Auf Lager',
  'In use': 'In Gebrauch',
  'In repair': 'In Reparatur',
  'Disposed of': 'Entsorgt',
  'Put into stock': 'Ins Lager nehmen',
  'Take back into stock': 'Ins Lager zurücknehmen',
  'Hand out': 'Ausgeben',
  'Have repaired': 'Reparieren lassen',
  'Has not arrived yet': 'Ist noch nicht da',
  'Dispose of': 'Entsorgen',
  // contracts and licences
  'Under review': 'Wird geprüft',
  Active: 'Läuft',
  Expired: 'Abgelaufen',
  Terminated: 'Beendet',
  'Have it reviewed': 'Prüfen lassen',
  'Begin now': 'Jetzt beginnen lassen',
  'Has ended': 'Ist zu Ende',
  Terminate: 'Beenden',
  'Goes on': 'Läuft weiter',
  Months: 'Monaten',
  Weeks: 'Wochen',
  Days: 'Tagen',
  'It ends': 'Er endet',
  'It is renewed': 'Er verlängert sich',
  'It goes on to the end of a month': 'Er läuft weiter, kündbar zum Monatsende',
  'It goes on to the end of a quarter': 'Er läuft weiter, kündbar zum Quartalsende',
  'It goes on to the end of half a year': 'Er läuft weiter, kündbar zum Halbjahresende',
  'It goes on to the end of a year': 'Er läuft weiter, kündbar zum Jahresende',
  'A month': 'Einen Monat',
  'A quarter': 'Ein Quartal',
  'Half a year': 'Ein halbes Jahr',
  'A year': 'Ein Jahr',
  'The whole term': 'Die ganze Laufzeit',
  Device: 'Gerät',
  Person: 'Person',
  Core: 'Kern',
  'each device on which it is installed': 'jedes Gerät, auf dem es installiert ist',
  'each person, on however many devices': 'jede Person, auf wie vielen Geräten auch immer',
  'the cores of the servers on which it runs': 'die Kerne der Server, auf denen es läuft',
  'Every version': 'Jede Version',
  'This version and older ones': 'Diese Version und ältere',
  'This version only': 'Nur diese Version',
  // problems
  'Free of charge': 'Kostenlos',
  Once: 'Einmalig',
  Monthly: 'Monatlich',
  'Per unit and month': 'Je Stück und Monat',
  Essential: 'Wesentlich',
  Important: 'Wichtig',
  Deferrable: 'Aufschiebbar',
  'back within an hour': 'binnen einer Stunde zurück',
  'back within a working day': 'binnen eines Arbeitstags zurück',
  'back within three working days': 'binnen dreier Arbeitstage zurück',
  'back when all else runs': 'zurück, wenn alles andere läuft',
  Incident: 'Störung',
  Request: 'Anfrage',
  'First response': 'Erste Antwort',
  Resolution: 'Lösung',
  'Next update': 'Nächste Meldung',
};

const step = /^([^:]+): (?:(\d+)%|(\d+) minutes (before|after))$/;
const promise = '([^:,✓ ][^:,✓]*): (\\d+) (working days?|minutes?|hours?|days?)(, end of day)?';
const onlyPromises = new RegExp(`^(✓ )?${promise}(, (✓ )?${promise})*$`);

/** Translates breached SLA targets, such as "First response: 2 hours", into German. */
function germanBreaches(words: string): string {
  return words.replace(
    new RegExp(promise, 'g'),
    (_all, clock: string, n: string, unit: string, end?: string) =>
      `${labels[clock] ?? clock}: ${n} ${units[unit] ?? unit}${end === undefined ? '' : ', Tagesende'}`,
  );
}

/** Translates an SLA threshold, such as "Resolution: 75%", into German. */
function germanThreshold(words: string): string {
  return words.replace(step, (_all, clock: string, percent?: string, minutes?: string, side?: string) =>
    percent === undefined
      ? `${labels[clock] ?? clock}: ${minutes ?? ''} Minuten ${side === 'before' ? 'vorher' : 'danach'}`
      : `${labels[clock] ?? clock}: ${percent} %`,
  );
}

const span = /^(\d+) (working days?|minutes?|hours?|days?)(, end of day)?$/;

/** Translates a built-in or starter pack term into German. Other text is returned unchanged. */
export function germanWord(word = ''): string {
  const known = labels[word] ?? starterWords[word];
  if (known !== undefined) return known;
  const [, n, unit = '', end] = span.exec(word) ?? [];
  if (n !== undefined) return `${n} ${units[unit] ?? unit}${end === undefined ? '' : ', Tagesende'}`;
  return onlyPromises.test(word) ? germanBreaches(word) : germanThreshold(word);
}

/** Translates each term of a list that the server has joined. */
function germanWords(listed = ''): string {
  return listed
    .split(/(, | or | and )/)
    .map((part) => (part === ' or ' ? ' oder ' : part === ' and ' ? ' und ' : germanWord(part)))
    .join('');
}

/** A policy name followed by its version. */
function policyName(policy = ''): string {
  return policy.replace(
    /^(.+?)( \([0-9a-f]+\))?$/,
    (_all, name: string, version = '') => germanWord(name) + String(version),
  );
}

/** The text that may follow any sync status message. */
const decisions = /^(.+) (\d+) things? needs? your decision\.$/;

const weekdays: Readonly<Record<string, string>> = {
  Mon: 'Mo',
  Tue: 'Di',
  Wed: 'Mi',
  Thu: 'Do',
  Fri: 'Fr',
  Sat: 'Sa',
  Sun: 'So',
};

/** Converts "Fri 2026-12-25" to "Fr 25.12.2026". */
function germanDays(line: string): string {
  return line.replaceAll(
    /\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun) (\d{4}-\d\d-\d\d)/g,
    (_all, weekday: string, day: string) => `${weekdays[weekday] ?? weekday} ${day.split('-').reverse().join('.')}`,
  );
}

function germanLine(line: string): string | undefined {
  const known = fixedMessages[line];
  if (known !== undefined) return known;
  const [, before, n] = decisions.exec(line) ?? [];
  if (before !== undefined)
    return `${germanLine(before) ?? before} ${n === '1' ? '1 Sache braucht' : `${n ?? ''} Sachen brauchen`} Ihre Entscheidung.`;
  for (const [pattern, words] of patterns) {
    const match = pattern.exec(line);
    if (match !== null) return germanDays(words(...match.slice(1)));
  }
  return undefined;
}

/** Translates a server message into German, falling back to the original. */
export function germanSentence(code: string, sentence: string): string {
  const lines = sentence.split('\n').map(germanLine);
  if (sentence !== '' && lines.every((line) => line !== undefined)) return lines.join('\n');
  const known = faults[code];
  if (known === undefined) return sentence;
  return known.broad === true && sentence !== '' ? `${known.de} (${sentence})` : known.de;
}

/** The translated messages, exported for the test that they still exist in the Go source. */
export const translatedSentences = Object.keys(fixedMessages);
export const translatedWords = Object.keys(labels);
