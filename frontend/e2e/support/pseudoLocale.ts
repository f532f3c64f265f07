import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import type { Device } from './device';

/** A text node or attribute that people see or hear. */
export interface ScreenText {
  text: string;
  /** set if it is a translated label, button, heading or tab that does not fit */
  truncated: boolean;
}

/** Returns the texts of the visible elements, except rendered Markdown, code and keyboard keys. */
export function readTexts(page: Page): Promise<ScreenText[]> {
  return page.evaluate(() => {
    const verbatim = '.prose, pre, code, kbd, textarea, .cm-editor';
    const labels = 'label, legend, button, h1, h2, h3, h4, th, nav a, [role="tab"], [role="columnheader"]';
    const cells = 'td, [role="cell"], [role="gridcell"]';

    const isTruncated = (node: Node, parent: Element): boolean => {
      const range = document.createRange();
      range.selectNodeContents(node);
      const text = range.getBoundingClientRect();
      // Glyphs may be taller than their line.
      const slack = parseFloat(getComputedStyle(parent).fontSize) / 2;
      for (let box: Element | null = parent; box !== null && box !== document.body; box = box.parentElement) {
        const { overflowX, overflowY, display } = getComputedStyle(box);
        if (/auto|scroll/.test(overflowX + overflowY)) return false;
        if (overflowX === 'visible' || display === 'inline') continue;
        const { left, right, bottom, width, height } = box.getBoundingClientRect();
        // Collapsed, or only for screen readers.
        if (width <= 1 || height <= 1) return false;
        if (text.left < left - 1 || text.right > right + 1 || text.bottom > bottom + slack) return true;
      }
      return false;
    };

    const texts: ScreenText[] = [];
    for (const element of document.body.querySelectorAll('*')) {
      const isInsideVerbatim = (element.parentElement?.closest(verbatim) ?? null) !== null;
      if (isInsideVerbatim || !element.checkVisibility({ visibilityProperty: true })) continue;
      for (const name of ['aria-label', 'title', 'placeholder']) {
        const text = element.getAttribute(name);
        if (text !== null) texts.push({ text, truncated: false });
      }
      if (element.matches(verbatim)) continue;
      const isLabel = element.closest(labels) !== null && element.closest(cells) === null;
      for (const node of element.childNodes) {
        if (!(node instanceof Text) || node.data.trim() === '') continue;
        texts.push({ text: node.data, truncated: isLabel && node.data.includes('⟦') && isTruncated(node, element) });
      }
    }
    return texts;
  });
}

const termFolder = fileURLToPath(new URL('../../../build/locales/en/terms', import.meta.url));

/** The English labels of built-in fields, states and choices, which the server sends and a screen must translate. */
const terms = new Set(
  readdirSync(termFolder).flatMap((file) =>
    Object.values(JSON.parse(readFileSync(join(termFolder, file), 'utf8')) as Record<string, string>),
  ),
);

/** API properties that hold keys or the program's own wording. */
const programProperty = /^(key|kinds?|state|status|op|action|field|type|rule|view|roles?|label|sentence|hint|detail)$/;

/** API properties that people fill in, even if the value equals a term. */
const nameProperty = /^(title|name|location|category)$/;

const normalise = (text: string): string => text.replace(/\s+/g, ' ').trim();

/** The texts that people entered or configured, which are never translated. */
export class SiteData {
  private readonly phrases = new Set<string>();
  /** The built-in labels that the configuration files contain. */
  private readonly storedTerms = new Set<string>();
  private readonly reading: Promise<void>[] = [];

  /** Collects the values of all further API responses to a page. */
  watch(page: Page): void {
    page.on('response', (response) => {
      if (response.headers()['content-type']?.startsWith('application/json') !== true) return;
      this.reading.push(
        response.json().then(
          (body: unknown) => {
            this.add(body, '');
          },
          // A request that was cancelled by leaving its screen has no body, and showed nothing.
          () => undefined,
        ),
      );
    });
  }

  /** Collects the values of the configuration files, which include the site's own labels. */
  async readConfiguration(device: Device): Promise<void> {
    const { files } = await device.call<{ files: { path: string }[] }>('GET', '/config');
    for (const { path } of files) {
      const { text } = await device.call<{ text: string }>('GET', `/config/file?path=${encodeURIComponent(path)}`);
      this.add(path.split('/'), 'name');
      this.add(text.replace(/^[ #-]*(?:\w+: )?/gm, ''), '');
      const values = text.replace(/\w+:\s|^[ #-]+/gm, '\n').split(/["{}[\],]/);
      this.add(values, '');
      for (const value of values.flatMap((part) => part.split('\n')).map(normalise))
        if (terms.has(value)) this.storedTerms.add(value);
    }
  }

  /** Returns the collected texts, longest first. `inEditor` adds the labels that a configuration form shows as they are stored. */
  async list(inEditor = false): Promise<string[]> {
    await Promise.all(this.reading);
    return [...this.phrases, ...(inEditor ? this.storedTerms : [])].sort((a, b) => b.length - a.length);
  }

  private add(value: unknown, property: string): void {
    if (Array.isArray(value)) {
      for (const item of value) this.add(item, property);
    } else if (typeof value === 'object' && value !== null) {
      for (const [name, item] of Object.entries(value)) this.add(item, name);
      if ('type' in value && value.type === 'text' && 'value' in value) this.add(value.value, 'name');
    } else if (typeof value === 'string' && !programProperty.test(property)) {
      for (const phrase of [value, ...value.split('\n')].map(normalise)) {
        if (/\p{L}{2}/u.test(phrase) && (nameProperty.test(property) || !terms.has(phrase))) this.phrases.add(phrase);
      }
    }
  }
}

/** A snake_case word that is not part of a path, file name or address. */
const rawKey = /(?<![\p{L}\d_./@-])[a-z]+(?:_[a-z]+)+(?![\p{L}\d_/@-]|\.\p{L})/u;

const goDuration = /\b(?:\d+h)?\d+m\d+(?:\.\d+)?s\b|\b\d+\.\d+(?:s|ms|µs)\b/;

/** Words that need no message: those that the browser's Intl formatters write, keyboard keys and proper names. */
const neutralWords = new Set(
  [
    'january february march april may june july august september october november december',
    'jan feb mar apr jun jul aug sep sept oct nov dec',
    'monday tuesday wednesday thursday friday saturday sunday mon tue wed thu fri sat sun',
    'now today yesterday tomorrow last this next ago in at and',
    'second seconds sec minute minutes min hour hours hr day days week weeks wk month months mo year years yr',
    'byte bytes kb',
    'ctrl shift alt enter esc tab',
    'holdfast english deutsch',
  ].flatMap((line) => line.split(' ')),
);

const timeZone = /\b(?:Africa|America|Asia|Atlantic|Australia|Europe|Pacific)\/\w+/g;

/** Removes translated messages, including nested ones and those that lost a bracket by being shortened or split. */
function withoutMessages(text: string): string {
  const rest = text.replace(/⟦[^⟦⟧]*⟧/g, ' ');
  return rest === text ? rest.replace(/^.*⟧|⟦.*$/g, ' ') : withoutMessages(rest);
}

/** Returns the words of a text, without numbers, record numbers, single letters and codes such as EUR or initials. */
function wordsOf(text: string): string[] {
  return (text.replace(timeZone, ' ').match(/[\p{L}\d-]+/gu) ?? []).filter(
    (word) => /\p{L}{2}/u.test(word) && !/\d|^\p{Lu}{2,4}$/u.test(word) && !neutralWords.has(word.toLowerCase()),
  );
}

/** Removes the phrases from a text wherever they are whole words. */
function withoutPhrases(text: string, phrases: readonly string[]): string {
  let rest = text;
  for (const phrase of phrases) {
    if (!rest.includes(phrase)) continue;
    const literal = phrase.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
    rest = rest.replace(new RegExp(`(?<!\\p{L})${literal}(?!\\p{L})`, 'gu'), ' ');
  }
  return rest;
}

/** A record's number before its title. */
const leadingNumber = /^[A-Z]{2,}-\S+ /;

/** Reports whether a text is an excerpt of data. One or two words could occur in any text, so they need an ellipsis. */
function isExcerpt(text: string, data: readonly string[]): boolean {
  const excerpt = normalise(text.replace(/[…“”]/g, '')).replace(leadingNumber, '');
  return (text.includes('…') || excerpt.split(' ').length > 2) && data.some((phrase) => phrase.includes(excerpt));
}

/** Returns what is wrong with a text in the pseudo-locale, if anything. `data` is the result of `SiteData.list`. */
export function findProblem({ text, truncated }: ScreenText, data: readonly string[]): string | undefined {
  const whole = normalise(text);
  if (goDuration.test(whole)) return 'Go duration';
  if (rawKey.test(whole)) return 'raw key';
  if (truncated) return 'truncated';
  const rest = withoutMessages(whole);
  if (wordsOf(rest).length === 0 || isExcerpt(rest, data)) return undefined;
  return wordsOf(withoutPhrases(rest, data)).length === 0 ? undefined : 'not translated';
}
