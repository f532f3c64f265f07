/** The format of a site code, which is part of ticket numbers. */
export const siteCodePattern = /^[A-Z][A-Z0-9]{1,5}$/;

/** Words that are common in site names and do not distinguish sites. */
const stopWords = new Set(
  `the our site branch office offices headquarters hq head main regional local campus building plant factory warehouse depot shop store school company
  die der das unser unsere standort niederlassung filiale büro zentrale hauptsitz sitz werk lager haus gebäude schule firma zweigstelle geschäftsstelle
  of at in am im an und and gmbh ag ltd inc`
    .split(/\s+/)
    .map(toUpperAscii),
);

/** Uppercases a word, strips its accents and drops everything but ASCII letters and digits. */
function toUpperAscii(word: string): string {
  return word
    .replaceAll('ß', 'ss')
    .normalize('NFD')
    .replace(/[^A-Za-z0-9]/g, '')
    .toUpperCase();
}

/** Suggests a code for a site name, such as LYO for "Lyon branch office". Returns "" if the name has no usable letters. */
export function suggestSiteCode(name: string): string {
  const words = name.split(/[\s,.()/-]+/).map(toUpperAscii);
  const distinctive = words.filter((word) => word !== '' && !stopWords.has(word));
  const letters = (distinctive.length > 0 ? distinctive : words).join('').replace(/^[0-9]+/, '');
  const [first = ''] = distinctive.filter((word) => /^[A-Z]..?/.test(word) && word.length > 2);
  const code = (first === '' ? letters : first).slice(0, 3);
  return siteCodePattern.test(code) ? code : '';
}

/** Returns the code after the site name has changed. A suggested code follows the name; a code that the user typed is kept. */
export function updateSuggestedCode(code: string, former: string, name: string): string {
  return code === '' || code === suggestSiteCode(former) ? suggestSiteCode(name) : code;
}
