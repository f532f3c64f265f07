import { Button } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { helpQueries } from '@/bridge/help';
import { useLanguage, useText } from '@/state/language';
import type { ScreenProps } from '@/records/feature';
import { Html } from '@/records/Html';
import { Page } from '@/ui/page';
import { Loaded } from '@/ui/states';
import classes from './manual.module.css';

/** One page of the manual. */
export function ManualPage({ params }: ScreenProps) {
  const t = useText();
  const language = useLanguage();
  const query = useQuery(helpQueries.page(language, params['name'] ?? ''));
  return (
    <Page
      title={query.data?.title ?? t.help.manual}
      narrow
      actions={
        <Button variant="default" component={Link} to="/manual">
          {t.help.contents}
        </Button>
      }
    >
      <Loaded query={query}>
        {(page) => (
          <article lang={page.language} className={classes.page}>
            <Html html={page.html ?? ''} />
          </article>
        )}
      </Loaded>
    </Page>
  );
}
