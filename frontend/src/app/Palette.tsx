import { Kbd } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import {
  IconCloudOff,
  IconHelp,
  IconHistory,
  IconKeyboard,
  IconListCheck,
  IconLock,
  IconSearch,
  IconMail,
  IconMoon,
  IconPointer,
  IconPlus,
  IconSun,
  type Icon,
} from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { type KeyboardEvent, useEffect, useMemo, useRef, useState } from 'react';
import type { SearchHit } from '@/bridge/api.gen';
import { helpQueries } from '@/bridge/help';
import { queries } from '@/bridge/queries';
import { isTicketKind } from '@/bridge/ticketKinds';
import { pages as configPages } from '@/features/config/addresses';
import { inBrowserSession } from '@/lib/browserSession';
import { containsText, foldText } from '@/lib/collation';
import { formatSearch } from '@/lib/search';
import { useStore } from '@/lib/store';
import { parseInstant, relativeTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLikelyScreen } from '@/state/expectedScreen';
import { tourStep } from '@/state/tour';
import { useLanguage, useText } from '@/state/language';
import { useSavePrefs } from '@/state/prefs';
import { fixedNeighbours, rememberNeighbours } from '@/state/listMemory';
import { chooseMailFiles } from '@/state/mailFiles';
import { fetchOpened, recentlyOpened } from '@/state/recent';
import { activeShortcuts } from '@/state/shortcuts';
import { useSavedViews } from '@/state/savedViews';
import { typeAhead, useTypeAhead } from '@/state/typeAhead';
import { listEntry, type NavEntry, type RouteTarget } from '@/records/feature';
import { Html } from '@/records/Html';
import { type ResolvedKind, mayCreate, genericKindConfig, useAllKinds, useRecordPath } from '@/records/kinds';
import { numberOf } from '@/records/links';
import { RestrictionBadge } from '@/records/restriction/RestrictionBadge';
import { secondaryNavEntries, navEntries } from './features';
import { Dialog } from '@/ui/Dialog';
import { useIsOffered } from '@/records/useIsOffered';
import { useIsManualPageOffered } from '@/state/modules';
import classes from './sheet.module.css';
import { useLockCommands } from './useLockCommands';
import { useToggleOffline } from './useOffline';
import { findSynonym } from './synonyms';

interface Item {
  id: string;
  group: string;
  icon: Icon;
  title: string;
  snippet?: string | undefined;
  /** the snippet begins with a file's name, and wraps so that the match stays visible */
  inFile?: boolean;
  side?: string;
  /** the team to which a record is restricted */
  restrictedTo?: SearchHit['restrictedTo'];
  shortcut?: string;
  /** the other name of a screen that matches the query */
  synonym?: string | undefined;
  /** the path of the record that `run` opens */
  path?: string | undefined;
  run: () => void;
}

interface PaletteProps {
  opened: boolean;
  close: () => void;
  showShortcuts: () => void;
}

/** The command palette, which searches records and commands. */
export function Palette({ opened, close, showShortcuts }: PaletteProps) {
  const t = useText();
  return (
    <Dialog
      opened={opened}
      onClose={close}
      withCloseButton={false}
      padding={0}
      size={640}
      yOffset="12vh"
      zIndex={350} // above other dialogs and menus, and below the toasts
      attributes={{ content: { 'aria-label': t.palette.title } }}
    >
      <PaletteBody close={close} showShortcuts={showShortcuts} />
    </Dialog>
  );
}

const typingMs = 40;

const sameAddress = (a: RouteTarget, b: RouteTarget): boolean =>
  a.to === b.to && formatSearch(a.search ?? {}) === formatSearch(b.search ?? {});

/** Shortcuts that only navigate away, which the palette does not list. */
const navigationKeys = ['Escape', 'j', 'k'];

/** Returns the actions of the record that is open behind the palette, limited to those with a word that starts with `typed`. */
function usePageActions(typed: string): Item[] {
  const t = useText();
  const recordShortcuts = useStore(activeShortcuts)
    .flatMap((layer) => layer.current)
    .filter((shortcut) => shortcut.group === 'ticket' && !navigationKeys.includes(shortcut.keys));
  const words = foldText(typed.trim());
  return recordShortcuts
    .filter((shortcut) => ` ${foldText(shortcut.label)}`.includes(` ${words}`))
    .map((shortcut) => ({
      id: `here-${shortcut.label}`,
      group: t.palette.here,
      icon: IconPointer,
      title: shortcut.label,
      ...(shortcut.keys === '' ? {} : { shortcut: shortcut.keys }),
      run: shortcut.run,
    }));
}

const pagesMax = 3;
/** Shorter queries would match every page of the manual. */
const minManualQueryLength = 3;

/** Returns palette items for up to three manual pages that match the query; none for a query below three characters. */
function useManualPages(q: string): Item[] {
  const t = useText();
  const navigate = useNavigate();
  const enabled = q.length >= minManualQueryLength;
  const isOffered = useIsManualPageOffered();
  const { data, isPlaceholderData } = useQuery({ ...helpQueries.pages(useLanguage(), q), enabled });
  return (data === undefined || isPlaceholderData || !enabled ? [] : data.pages)
    .filter(isOffered)
    .slice(0, pagesMax)
    .map(({ name, title }) => ({
      id: name,
      group: t.help.manual,
      icon: IconHelp,
      title,
      run: () => void navigate({ to: '/manual/$name', params: { name } }),
    }));
}

const runbooksMax = 5;

/** Returns palette items for the published runbooks that contain every typed word in their title, or else in their text. */
function useRunbooks(q: string): { byTitle: Item[]; byText: Item[]; loading: boolean } {
  const t = useText();
  const navigate = useNavigate();
  const enabled = q.length >= minManualQueryLength;
  const { data, isFetching, failureCount } = useQuery({ ...queries.runbooks(), enabled });
  const runbooks = useMemo(
    () => (data?.runbooks ?? []).map((book) => ({ ...book, text: foldText(book.html.replaceAll(/<[^>]*>/g, ' ')) })),
    [data],
  );
  const words = foldText(q).split(/\s+/);
  const hasWords = (text: string) => enabled && words.every((word) => text.includes(word));
  const titled = runbooks
    .filter(({ title }) => hasWords(foldText(title)))
    .sort((a, b) => a.title.length - b.title.length);
  const found = new Set([...titled, ...runbooks.filter(({ text }) => hasWords(text))]);
  const items = [...found].slice(0, runbooksMax).map(({ path, title }) => {
    const target: Required<RouteTarget> = { to: configPages.runbooks, search: { file: path } };
    return { id: path, group: t.config.runbooks, icon: IconListCheck, title, run: () => void navigate(target) };
  });
  return {
    byTitle: items.slice(0, titled.length),
    byText: items.slice(titled.length),
    loading: isFetching && failureCount === 0,
  };
}

/** The maximum number of records shown. The ticket list shows the rest. */
const hitsMax = 12;

/**
 * Returns the palette's items for the typed text: matching page actions, screens, saved views, records, commands and manual pages, and an
 * item that starts a ticket with that title. Without text, recently opened records replace the search results. `settled` is true once the
 * search results reflect the latest text.
 */
function useItems(typed: string, showShortcuts: () => void): { items: Item[]; settled: boolean } {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  const kinds = useAllKinds();
  const isOffered = useIsOffered();
  const save = useSavePrefs();
  const toggleOffline = useToggleOffline();
  const lockCommands = useLockCommands();
  const paused = useQuery(queries.sync()).data?.state === 'paused';
  const recent = useStore(recentlyOpened);
  const [q] = useDebouncedValue(typed.trim(), typingMs);
  const { data, isFetching, isPlaceholderData } = useQuery(queries.search(q, '', hitsMax));
  const settled = typed.trim() === '' || (typed.trim() === q && !isFetching && !isPlaceholderData);
  const go =
    (to: string, search: Record<string, string> = {}) =>
    () =>
      void navigate({ to, search });
  const openNewTicket =
    (search: Record<string, string> = {}) =>
    () => {
      typeAhead('new-ticket');
      void navigate({ to: '/tickets/new', search });
    };
  const saved = useSavedViews();
  const pageActions = usePageActions(typed);
  const runbooks = useRunbooks(q);
  const manual = useManualPages(q);
  const matches = (label: string) => containsText(label, typed);

  const hits =
    q === '' || typed.trim() === ''
      ? []
      : (data?.hits ?? []).filter((hit) => isOffered(hit) || numberOf(hit) === q.toUpperCase());
  const openHit = (hit: SearchHit) => () => {
    rememberNeighbours(fixedNeighbours(hits.filter((result) => isTicketKind(result.kind)).map((result) => result.id)));
    go(pathOf(hit))();
  };
  const dated = (at: string) => {
    const instant = parseInstant(at);
    return instant === null ? '' : relativeTime(instant, now, language);
  };
  const found = hits.map((hit): Item => ({
    id: hit.id,
    group: t.palette.records,
    icon:
      hit.placeholder === true
        ? IconLock
        : (kinds.find((config) => config.kind === hit.kind) ?? genericKindConfig(hit.kind, hit.kind)).icon,
    title: hit.title,
    snippet: hit.snippet,
    inFile: hit.file !== undefined,
    restrictedTo: hit.restrictedTo,
    side: [t.term(hit.status ?? ''), hit.placeholder === true ? '' : dated(hit.changedAt), numberOf(hit)]
      .filter((part) => part !== undefined && part !== '')
      .join(' · '),
    path: hit.placeholder === true ? undefined : pathOf(hit),
    run: openHit(hit),
  }));
  const opened =
    typed.trim() !== ''
      ? []
      : recent.map((record): Item => ({
          id: record.id,
          group: t.palette.recent,
          icon: IconHistory,
          title: record.title,
          side: record.number,
          path: pathOf(record),
          run: go(pathOf(record)),
        }));
  // Without a query, show only the everyday commands. The first kind is skipped because "New ticket" is listed separately.
  const idle = typed.trim() === '';
  const creatableKinds = kinds
    .filter(mayCreate)
    .filter((kind) => !idle || (kind.inNewMenu !== undefined && kind !== kinds[0]));
  const lists = idle
    ? []
    : kinds.filter(({ list }) => ![...navEntries, ...secondaryNavEntries].some((place) => sameAddress(place, list)));
  const createItem = (kind: ResolvedKind): Item => ({
    id: `new-${kind.kind}`,
    group: t.palette.commands,
    icon: IconPlus,
    title: kind.texts(t).create,
    run: () => {
      if (kind.typeAheadField !== undefined) typeAhead(kind.typeAheadField);
      if (kind.form !== undefined) go(kind.form.to, kind.form.search)();
    },
  });
  const screenItem = (id: string, place: NavEntry): Item => {
    const title = place.label(t);
    const synonym = findSynonym(place.synonyms?.(t) ?? '', typed);
    return {
      id,
      group: t.palette.places,
      icon: place.icon,
      title,
      synonym,
      ...(synonym === undefined || matches(title) ? {} : { side: synonym }),
      ...(place.key === undefined ? {} : { shortcut: `g ${place.key}` }),
      run: go(place.to, place.search),
    };
  };
  const offlineCommand: Item = {
    id: 'offline',
    group: t.palette.commands,
    icon: IconCloudOff,
    title: paused ? t.palette.workOnline : t.palette.workOffline,
    run: toggleOffline,
  };
  const mailFilesCommand: Item = {
    id: 'mail-files',
    group: t.palette.commands,
    icon: IconMail,
    title: t.mailFiles.command,
    run: chooseMailFiles,
  };
  const commands: Item[] = [
    {
      id: 'new',
      group: t.palette.commands,
      icon: IconPlus,
      title: t.frame.newTicket,
      shortcut: 'c',
      run: openNewTicket(),
    },
    ...creatableKinds.map(createItem),
    ...(inBrowserSession() ? [] : [offlineCommand]),
    ...lockCommands.map(({ id, icon, title, run }) => ({ id, group: t.palette.commands, icon, title, run })),
    {
      id: 'light',
      group: t.palette.commands,
      icon: IconSun,
      title: t.palette.themeLight,
      run: () => {
        save({ theme: 'light' });
      },
    },
    {
      id: 'dark',
      group: t.palette.commands,
      icon: IconMoon,
      title: t.palette.themeDark,
      run: () => {
        save({ theme: 'dark' });
      },
    },
    {
      id: 'keys',
      group: t.palette.commands,
      icon: IconKeyboard,
      title: t.palette.showShortcuts,
      shortcut: '?',
      run: showShortcuts,
    },
    ...(idle
      ? []
      : [
          {
            id: 'tour',
            group: t.palette.commands,
            icon: IconHelp,
            title: t.help.takeTour,
            run: () => {
              tourStep.set(0);
            },
          },
        ]),
    ...(idle ? navEntries : [...navEntries, ...secondaryNavEntries])
      .filter(isOffered)
      .map((place) => screenItem(place.to + formatSearch(place.search ?? {}), place)),
    ...lists.filter(isOffered).map((kind) => screenItem(`list-${kind.kind}`, listEntry(kind))),
    ...(saved ?? []).map((view): Item => {
      const kind = kinds.find((config) => config.kind === view.kinds[0]);
      return {
        id: view.id,
        group: t.palette.places,
        icon: (kind ?? genericKindConfig('view', view.title)).icon,
        title: view.title,
        side: t.tickets.viewLabel,
        run: go(kind?.list.to ?? '/tickets', { saved: view.id }),
      };
    }),
    ...(idle ? [] : [mailFilesCommand]),
  ].filter((item: Item) => matches(item.title) || item.synonym !== undefined);
  const all: Item[] =
    hits.length < hitsMax
      ? []
      : [
          {
            id: 'all',
            group: t.palette.records,
            icon: IconSearch,
            title: t.palette.allWith({ query: typed.trim() }),
            run: go('/tickets', { view: 'all', q: typed.trim() }),
          },
        ];
  const create: Item[] =
    typed.trim() === ''
      ? []
      : [
          {
            id: 'create',
            group: t.frame.new,
            icon: IconPlus,
            title: t.palette.createFrom({ query: typed.trim() }),
            run: openNewTicket({ title: typed.trim() }),
          },
        ];
  // An exact match of a screen's name, and after that of a synonym, ranks above records that contain the word.
  // So does a command that contains a phrase of several words.
  const screens = commands.filter((item) => item.group === t.palette.places);
  const isTyped = (name?: string) => name !== undefined && foldText(name) === foldText(typed.trim());
  const named = [
    ...screens.filter((item) => isTyped(item.title)),
    ...screens.filter((item) => isTyped(item.synonym) && !isTyped(item.title)),
    ...commands.filter(
      (item) => item.group === t.palette.commands && typed.trim().includes(' ') && matches(item.title),
    ),
  ];
  const startsWithTyped = (item: Item) => foldText(item.title).startsWith(foldText(typed.trim()));
  const others = commands
    .filter((item) => !named.includes(item))
    .sort((a, b) => Number(startsWithTyped(b)) - Number(startsWithTyped(a)));
  return {
    items: [
      ...pageActions,
      ...named,
      ...opened,
      ...runbooks.byTitle,
      ...found,
      ...all,
      ...others,
      ...runbooks.byText,
      ...create,
      ...manual,
    ],
    settled: settled && !runbooks.loading,
  };
}

/**
 * The palette's input and results, with keyboard navigation. Choosing an item closes the palette and runs it; an early Enter waits for the
 * search.
 */
function PaletteBody({ close, showShortcuts }: { close: () => void; showShortcuts: () => void }) {
  const t = useText();
  const [typed, setTyped] = useState('');
  const [index, setIndex] = useState(0);
  const [entered, setEntered] = useState(false);
  const input = useRef<HTMLInputElement>(null);
  useTypeAhead('palette', input, (text) => {
    setTyped(text.replaceAll('\n', ''));
    setEntered(text.endsWith('\n'));
  });
  // Refresh the recent records, whose titles may have changed through another user's edit or an undo.
  useEffect(() => {
    fetchOpened().catch(() => undefined);
  }, []);
  const { items, settled } = useItems(typed, showShortcuts);
  const active = Math.min(index, items.length - 1);
  useLikelyScreen(settled ? items[active]?.path : undefined);
  const choose = (item: Item | undefined) => {
    if (item === undefined) return;
    close();
    item.run();
  };
  // If Enter is pressed before the search has finished, choose the item once the results arrive.
  const chosen = entered && settled ? items[active] : undefined;
  useEffect(() => {
    if (chosen === undefined) return;
    close();
    chosen.run();
  }, [chosen, close]);
  const onKeyDown = (event: KeyboardEvent) => {
    const moves: Record<string, number> = {
      ArrowDown: (active + 1) % items.length,
      ArrowUp: (active - 1 + items.length) % items.length,
      Home: 0,
      End: items.length - 1,
    };
    const to = moves[event.key];
    if (event.key === 'Enter' && settled) choose(items[active]);
    else if (event.key === 'Enter') setEntered(true);
    else if (to !== undefined && event.key !== 'Home' && event.key !== 'End') {
      setIndex(to);
      document.getElementById(`palette-${String(to)}`)?.scrollIntoView({ block: 'nearest' });
    } else return;
    event.preventDefault();
  };
  return (
    <div className={classes.palette}>
      <input
        className={classes.input}
        role="combobox"
        aria-expanded
        aria-controls="palette-results"
        aria-activedescendant={`palette-${String(active)}`}
        aria-label={t.palette.placeholder}
        placeholder={t.palette.placeholder}
        ref={input}
        data-type-ahead="palette"
        autoFocus
        data-autofocus
        value={typed}
        onChange={(e) => {
          setTyped(e.currentTarget.value);
          setIndex(0);
          setEntered(false);
        }}
        onKeyDown={onKeyDown}
        spellCheck={false}
      />
      <div
        className={classes.results}
        id="palette-results"
        role="listbox"
        aria-label={t.palette.title}
        aria-busy={!settled}
      >
        {items.map((item, i) => (
          <div key={`${item.group}-${item.id}`} role="presentation">
            {items[i - 1]?.group !== item.group && (
              <div className={classes.groupName} role="presentation">
                {item.group}
              </div>
            )}
            <ItemLine item={item} index={i} active={i === active} choose={choose} />
          </div>
        ))}
        {items.length === 0 && <div className={classes.nothing}>{t.palette.nothing({ query: typed })}</div>}
      </div>
      <div className={classes.foot}>
        <span>{t.palette.hint}</span>
      </div>
    </div>
  );
}

/**
 * One result of the palette, with its icon, title, snippet and shortcut. `index` only forms the element's id, `active`
 * marks the keyboard selection, and a click calls `choose`.
 */
function ItemLine({
  item,
  index,
  active,
  choose,
}: {
  item: Item;
  index: number;
  active: boolean;
  choose: (item: Item) => void;
}) {
  const ItemIcon = item.icon;
  return (
    // The input above handles the keyboard.
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events
    <div
      id={`palette-${String(index)}`}
      role="option"
      tabIndex={-1}
      aria-selected={active}
      data-active={active}
      className={classes.item}
      onClick={() => {
        choose(item);
      }}
    >
      <ItemIcon size={17} stroke={1.5} aria-hidden />
      <div className={classes.itemText}>
        <div className={classes.itemTitle}>{item.title}</div>
        {item.snippet !== undefined && item.snippet !== '' && (
          <Html html={item.snippet} className={(item.inFile === true ? classes.fileSnippet : classes.snippet) ?? ''} />
        )}
      </div>
      <RestrictionBadge team={item.restrictedTo} short />
      {item.side !== undefined && item.side !== '' && <span className={classes.itemSide}>{item.side}</span>}
      {item.shortcut?.split(' ').map((key) => (
        <Kbd key={key}>{key}</Kbd>
      ))}
    </div>
  );
}
