import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { Html } from '@/records/Html';
import { useText } from '@/state/language';
import classes from './knowledge.module.css';

function parse(html: string): HTMLTemplateElement {
  const template = document.createElement('template');
  template.innerHTML = html;
  return template;
}

/** Marks the paragraphs, list items, table rows and headings that the other version lacks. */
function markDifferences(html: string, other: string): string {
  const blocks = 'p, li, tr, pre, h1, h2, h3, h4, h5, h6';
  const unchanged = new Set([...parse(other).content.querySelectorAll(blocks)].map((block) => block.outerHTML));
  const own = parse(html);
  const changed = [...own.content.querySelectorAll(blocks)].filter((block) => !unchanged.has(block.outerHTML));
  for (const block of changed) block.toggleAttribute('data-changed');
  return own.innerHTML;
}

/** Shows the published text and the draft side by side, as readers see them. */
export function RenderedComparison({ published, draft }: { published: string; draft: string }) {
  const t = useText();
  const before = useQuery(queries.preview(published)).data?.html;
  const after = useQuery(queries.preview(draft)).data?.html;
  if (before === undefined || after === undefined || before === after) return null;
  return (
    <div className={classes.versions}>
      <div>
        <h2>{t.articleDraft.published}</h2>
        <Html html={markDifferences(before, after)} />
      </div>
      <div>
        <h2>{t.articleDraft.draft}</h2>
        <Html html={markDifferences(after, before)} />
      </div>
      <h2>{t.articleDraft.wordByWord}</h2>
    </div>
  );
}
