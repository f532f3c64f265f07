import { area } from '../area';

export const emergencyPack = area(
  {
    saveFirst: 'Save the choices below first.',
    about: 'Call tree, plans, runbooks, network and systems, for the day on which no laptop starts.',
    allSites: 'All sites',
    allRoles: 'All roles',
    encrypt: 'Encrypt the copy for the stick',
    encryptHint:
      'Any browser opens it with the passphrase, and the PDF lies inside. The PDF for printing is never encrypted.',
    passphrase: 'Passphrase',
    passphraseHint: 'At least 12 characters. Holdfast does not keep it: write it down.',
    passphraseKept: 'Left empty, it stays as it is.',
    folder: 'Keep it current in this folder',
    folderHint: 'The whole path of a stick or a share. It is written anew each week while Holdfast runs.',
    written: (time: string) => `Last written into the folder: ${time}`,
    paper: 'PDF for printing',
    page: 'Copy for a stick',
    keep: 'Save these choices',
    kept: 'Saved.',
  },
  {
    saveFirst: 'Speichern Sie erst die Auswahl unten.',
    about: 'Telefonkette, Pläne, Runbooks, Netzwerk und Systeme, für den Tag, an dem kein Laptop startet.',
    allSites: 'Alle Standorte',
    allRoles: 'Alle Rollen',
    encrypt: 'Die Kopie für den Stick verschlüsseln',
    encryptHint:
      'Jeder Browser öffnet sie mit der Passphrase, und das PDF liegt darin. Das PDF zum Drucken ist nie verschlüsselt.',
    passphrase: 'Passphrase',
    passphraseHint: 'Mindestens 12 Zeichen. Holdfast merkt sie sich nicht: Schreiben Sie sie auf.',
    passphraseKept: 'Bleibt das Feld leer, gilt die bisherige.',
    folder: 'In diesem Ordner aktuell halten',
    folderHint:
      'Der ganze Pfad eines Sticks oder einer Freigabe. Sie wird jede Woche neu geschrieben, solange Holdfast läuft.',
    written: (time: string) => `Zuletzt in den Ordner geschrieben: ${time}`,
    paper: 'PDF zum Drucken',
    page: 'Kopie für einen Stick',
    keep: 'Auswahl speichern',
    kept: 'Gespeichert.',
  },
);
