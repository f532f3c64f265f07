import { Button, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { helpQueries } from '@/bridge/help';
import { inBrowserSession } from '@/lib/browserSession';
import { useLanguage, useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { tourStep } from '@/state/tour';
import { Page, Section } from '@/ui/page';
import { Empty, Loaded } from '@/ui/states';
import { useIsManualPageOffered } from '@/state/modules';
import classes from './manual.module.css';

const guides = ['start', 'user', 'admin', 'reference'] as const;

/** The manual's table of contents, grouped by guide, with a search box and a button that starts the tour. */
export function Contents() {
  const t = useText();
  const language = useLanguage();
  const isOffered = useIsManualPageOffered();
  const isAdministrator = useMay('config.publish');
  const [search, setSearch] = useInputState('');
  const query = useQuery(helpQueries.pages(language, search.trim()));
  return (
    <Page
      title={t.help.manual}
      narrow
      actions={
        <>
          {isAdministrator && !inBrowserSession() && (
            <Button variant="default" renderRoot={(props) => <Link to="/setup-checklist" {...props} />}>
              {t.checklist.title}
            </Button>
          )}
          <Button
            variant="default"
            onClick={() => {
              tourStep.set(0);
            }}
          >
            {t.help.takeTour}
          </Button>
        </>
      }
    >
      <TextInput
        type="search"
        mb="lg"
        maw={360}
        aria-label={t.help.find}
        placeholder={t.help.find}
        value={search}
        onChange={setSearch}
      />
      <Loaded query={query}>
        {({ pages }) =>
          pages.length === 0 ? (
            <Empty compact title={t.help.nothing} />
          ) : (
            guides
              .filter((guide) => pages.some((page) => page.guide === guide))
              .map((guide) => (
                <Section key={guide} title={t.help.guides[guide]}>
                  <ul className={classes.contents}>
                    {pages
                      .filter((page) => page.guide === guide && isOffered(page))
                      .map(({ name, title, language: pageLanguage }) => (
                        <li key={name} lang={pageLanguage}>
                          <Link to="/manual/$name" params={{ name }}>
                            {title}
                          </Link>
                        </li>
                      ))}
                  </ul>
                </Section>
              ))
          )
        }
      </Loaded>
    </Page>
  );
}
