import { Checkbox, Group, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useText } from '@/state/language';
import { useDataset } from '../../datasets';
import { Inline, Notice, UnsentBadge } from '../../ui/layout';
import { LongList } from '../../ui/LongList';
import { Screen } from '../../ui/Screen';
import { searchArticles } from './search';
import { useLibrary } from './useLibrary';

/** Lets the person tick the published articles that they want on the phone. */
export function ChoiceScreen() {
  const t = useText();
  const { titles = [], total = 0 } = useDataset('article-titles') ?? {};
  const { isChosen, isUnsent, choose } = useLibrary();
  const [query, setQuery] = useState('');
  const found = searchArticles(titles, query);
  return (
    <Screen title={t.phoneArticles.choose} back="/articles">
      <p className="muted">{t.phoneArticles.chooseHint}</p>
      {total > titles.length && (
        <Notice tone="risk">{t.phoneArticles.titlesCut({ shown: titles.length, total })}</Notice>
      )}
      <TextInput
        type="search"
        label={t.phoneArticles.searchTitles}
        value={query}
        onChange={(event) => setQuery(event.currentTarget.value)}
      />
      {found.length === 0 && <p role="status">{t.common.nothingFound}</p>}
      <LongList items={found}>
        {(article) => (
          <li key={article.id}>
            <Group component="label" wrap="nowrap" p="sm">
              <Checkbox
                checked={isChosen(article.id)}
                onChange={(event) => choose(article, event.currentTarget.checked)}
              />
              <div>
                <b>{article.title}</b>
                <Inline>
                  <span className="muted">{article.number}</span>
                  {isUnsent(article.id) && <UnsentBadge />}
                </Inline>
              </div>
            </Group>
          </li>
        )}
      </LongList>
    </Screen>
  );
}
