import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { formatAmount, parseAmount } from '../money';
import { formatDateTime } from '../time';
import { formatLocale, languages, matchLanguage, textsIn } from './index';

const setSystemLocales = (...tags: string[]) => vi.spyOn(navigator, 'languages', 'get').mockReturnValue(tags);

describe('formats', () => {
  it.each([
    [['en-GB'], 'en', '28/12/2026, 15:04'],
    [['en-US'], 'en', '12/28/2026, 3:04 PM'],
    [['de-DE', 'en-GB', 'en-US'], 'en', '28/12/2026, 15:04'],
    [['en-US'], 'de', '28.12.2026, 15:04'],
  ])('follow the system locales %j when the interface is in %s', (system, language, shown) => {
    setSystemLocales(...system);
    expect(formatDateTime(new Date(2026, 11, 28, 15, 4), language).replace(/\s/g, ' ')).toBe(shown);
  });

  it('ignore a malformed system locale', () => {
    setSystemLocales('en-US@posix', 'C');
    expect(formatLocale('en')).toBe('en');
  });

  it.each(['en-GB', 'en-IN', 'en-ZA', 'en-DE', 'de-DE', 'de-AT', 'de-CH'])('read amounts as %s writes them', (tag) => {
    setSystemLocales(tag);
    const language = matchLanguage([tag]);
    for (const cents of [5, 124_900, -124_950, 1_234_567_890])
      expect(parseAmount(formatAmount(cents, language), language)).toBe(cents);
  });

  it('never bypass the system locale', () => {
    const folder = join(import.meta.dirname, '../..');
    const bypass = /(toLocale(Date|Time)?String|Intl\.\w+Format)\((language\b|useLanguage)|toLocale\w*String\(\)/;
    const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => /\.tsx?$/.test(name));
    expect(files.filter((name) => bypass.test(readFileSync(join(folder, name), 'utf8')))).toEqual([]);
  });
});

describe('the pseudo-locale', () => {
  const t = textsIn('en-XA');

  it('is chosen by the browser, but not offered', () => {
    expect(matchLanguage(['system', 'en-XA'])).toBe('en-XA');
    expect(languages.map(({ tag }) => tag)).not.toContain('en-XA');
  });

  it('marks and lengthens messages, but not their arguments', () => {
    expect(t.common.save).toBe('⟦Sávé⟧');
    expect(t.common.quoted({ text: 'Save' })).toBe('⟦“Save”⟧');
    expect(t.durations.minutes({ count: 1200 })).toBe('⟦1,200 mínútés⟧');
  });

  it("marks built-in labels, but not a site's own", () => {
    expect([t.term('In progress'), t.term('Frobs')]).toEqual(['⟦Ín prógréss ··⟧', 'Frobs']);
  });
});
