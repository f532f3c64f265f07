import { area } from '../area';

/** The files of a reply or an internal note. */
export const composerFiles = area(
  {
    addToReply: 'Add files to reply',
    addToNote: 'Add files to note',
    replyHint: 'or paste a screenshot. Up to 25 MiB in total.',
    noteHint: 'or paste a screenshot. Files of a note stay internal.',
    sent: 'Sent with this reply',
    internal: 'Internal, never sent to the requester',
    inline: 'shown in the text',
    uploading: 'Uploading…',
    failed: 'Upload failed. Remove the file and add it again.',
    remove: (name: string) => `Remove ${name}`,
    tooLarge: 'The files of a reply can be at most 25 MiB in total. Remove some, or send a link instead.',
    notSent: 'Attached, but not sent with this reply:',
    include: (name: string) => `Send ${name} with this reply`,
  },
  {
    addToReply: 'Dateien zur Antwort hinzufügen',
    addToNote: 'Dateien zur Notiz hinzufügen',
    replyHint: 'oder einen Screenshot einfügen. Zusammen bis zu 25 MiB.',
    noteHint: 'oder einen Screenshot einfügen. Dateien einer Notiz bleiben intern.',
    sent: 'Wird mit dieser Antwort gesendet',
    internal: 'Intern, wird nie an die anfragende Person gesendet',
    inline: 'im Text angezeigt',
    uploading: 'Wird hochgeladen…',
    failed: 'Das Hochladen ist fehlgeschlagen. Entfernen Sie die Datei und fügen Sie sie erneut hinzu.',
    remove: (name: string) => `${name} entfernen`,
    tooLarge:
      'Die Dateien einer Antwort dürfen zusammen höchstens 25 MiB groß sein. Entfernen Sie einige, oder senden Sie einen Link.',
    notSent: 'Angehängt, aber nicht Teil dieser Antwort:',
    include: (name: string) => `${name} mit dieser Antwort senden`,
  },
);
