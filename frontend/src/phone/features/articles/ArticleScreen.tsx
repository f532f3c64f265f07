import { Button } from '@mantine/core';
import { useParams } from 'wouter';
import { useText } from '@/state/language';
import { useDataset } from '../../datasets';
import { Inline, Notice, RenderedText, UnsentBadge } from '../../ui/layout';
import { NotOnPhone, Screen } from '../../ui/Screen';
import { useLibrary } from './useLibrary';

/** Shows an article. If only its title is on the phone, it offers to download the text. */
export function ArticleScreen() {
  const t = useText();
  const { id } = useParams<{ id: string }>();
  const { articles, isChosen, isUnsent, choose } = useLibrary();
  const titles = useDataset('article-titles')?.titles;
  const stored = articles.find((article) => article.id === id);
  const article = stored ?? titles?.find((title) => title.id === id);
  if (article === undefined) return <NotOnPhone back="/articles" />;
  const whyMissing = isUnsent(id) ? t.phoneArticles.awaitsSync : t.phoneArticles.omitted({ count: 1 });
  return (
    <Screen title={article.title} back="/articles">
      <Inline>
        <span className="muted">{article.number}</span>
        {stored !== undefined && stored.status !== 'published' && <b>{t.term(stored.statusLabel ?? '')}</b>}
        {stored?.linked === true && t.phoneArticles.linked}
        {isUnsent(id) && <UnsentBadge />}
      </Inline>
      {stored === undefined ? (
        <Notice tone="idle">{isChosen(id) ? whyMissing : t.phone.notOnPhone}</Notice>
      ) : (
        <RenderedText html={stored.html} />
      )}
      <Button variant="default" onClick={() => choose(article, !isChosen(id))}>
        {isChosen(id) ? t.phoneArticles.remove : t.phoneArticles.keep}
      </Button>
    </Screen>
  );
}
