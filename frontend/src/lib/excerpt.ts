const salutationMax = 60;

/** What a letter says in one line: without its salutation, which is the same in all of them. */
export function gistOf(letter: string): string {
  const paragraphs = letter
    .split(/\n\s*\n/)
    .map((one) => one.replace(/\s+/g, ' ').trim())
    .filter((one) => one !== '');
  const [first = '', ...others] = paragraphs;
  const greets = others.length > 0 && first.length <= salutationMax && /[,!:]$/.test(first);
  return (greets ? others : paragraphs).join(' ');
}
