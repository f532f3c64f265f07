import { expect, it } from 'vitest';
import { parseEmail, parseEmails } from './email';

it.each([
  ['  eva@n.example\u00a0', 'eva@n.example', ''],
  ['Eva Kern <Eva.Kern+it@n.example>; ', 'Eva.Kern+it@n.example', 'Eva Kern'],
  ['"Kern, Eva" <eva@n.example>', 'eva@n.example', 'Kern, Eva'],
  ['eva@n.example <eva@n.example>', 'eva@n.example', 'eva@n.example'],
  ['Eva Kern [mailto:eva@n.example]', 'eva@n.example', 'Eva Kern'],
  ['MAILTO:eva%2Bit@n.example?subject=Hello', 'eva+it@n.example', ''],
  ["\u200bo'brien@n.example", "o'brien@n.example", ''],
  ['jörg@müller.example', 'jörg@müller.example', ''],
  ['用户@例子.中国', '用户@例子.中国', ''],
  ['संपर्क@डाटामेल.भारत', 'संपर्क@डाटामेल.भारत', ''],
])('%s is read as %s', (typed, address, name) => {
  expect(parseEmail(typed)).toEqual({ address, name });
});

it.each([
  ['eva.n.example', 'noAt'],
  ['eva@n.example, ben@n.example', 'several'],
  ['Eva <eva@n.example>; Ben <ben@n.example>', 'several'],
  ['eva@n.example; Ben <ben@n.example>', 'several'],
  ['eva kern@n.example', 'space'],
  ['@n.example', 'noLocalPart'],
  ['eva..kern@n.example', 'localPart'],
  ['eva@', 'noDomain'],
  ['eva@northlake', 'domainEnding'],
  ['eva@n,example', 'domain'],
  ['eva@n..example', 'domain'],
  [`${'e'.repeat(65)}@n.example`, 'tooLong'],
])('%s is refused with %s', (typed, problem) => {
  expect(parseEmail(typed).problem).toBe(problem);
});

it('reads a list with names, and reports the entry that is wrong', () => {
  const list = parseEmails('a@n.example b@n.example; Kern, Eva <eva@n.example>, mailto:c@n.example, nobody');
  expect(list.map(({ address, problem }) => problem ?? address)).toEqual([
    'a@n.example',
    'b@n.example',
    'eva@n.example',
    'c@n.example',
    'noAt',
  ]);
});
