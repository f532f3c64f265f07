/** German translations of the server's messages in this area. */
export const helpSentences: Readonly<Record<string, string>> = {
  'That is not in the manual. Look through its contents.': 'Das steht nicht im Handbuch. Sehen Sie im Inhalt nach.',
};
