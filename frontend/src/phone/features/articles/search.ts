import type { Ref } from '@/bridge/api.gen';
import { fold } from '@/ui/inputs/pickerOptions';
import { parseHtml } from '../../ui/renderedHtml';

type Searchable = Pick<Ref, 'title' | 'number'> & { html?: string };

const foldedTexts = new WeakMap<Searchable, string>();

/** Returns an article's number, title and text. It is cached, because parsing every article on each key press would be slow. */
function textOf(article: Searchable): string {
  const { number, title, html } = article;
  const text = foldedTexts.get(article) ?? fold([number, title, html && parseHtml(html).textContent].join(' '));
  foldedTexts.set(article, text);
  return text;
}

/** Returns the articles that contain every typed word, ignoring case and accents. Those with all words in the title come first. */
export function searchArticles<Article extends Searchable>(
  articles: readonly Article[],
  typed: string,
): readonly Article[] {
  if (typed.trim() === '') return articles;
  const words = fold(typed).split(/\s+/);
  const matches = (text: string) => words.every((word) => text.includes(word));
  const found = articles.filter((article) => matches(textOf(article)));
  return [...new Set([...found.filter(({ title }) => matches(fold(title))), ...found])];
}
