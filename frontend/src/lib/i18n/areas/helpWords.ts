/** Words that the program brings along with this area. */
export const helpWords: Readonly<Record<string, string>> = {};

export const helpSentences: Readonly<Record<string, string>> = {
  'That is not in the manual. Look through its contents.': 'Das steht nicht im Handbuch. Sehen Sie im Inhalt nach.',
};
