import { Kbd } from '@mantine/core';
import { useStore } from '@/lib/store';
import { useText } from '@/state/language';
import { activeShortcuts, type Shortcut } from '@/state/shortcuts';
import { Dialog } from '@/ui/Dialog';
import classes from './sheet.module.css';

const order: readonly Shortcut['group'][] = ['everywhere', 'go', 'list', 'ticket'];

/** Formats one key of a shortcut for display: "mod+k" becomes the platform's `control` key name and "K", and Escape becomes "Esc". */
function keyName(key: string, control: string): string {
  if (key.startsWith('mod+')) return `${control} ${key.slice(4).toUpperCase()}`;
  return key === 'Escape' ? 'Esc' : key;
}

/** A dialog that lists the shortcuts of the current screen. */
export function ShortcutSheet({ opened, close }: { opened: boolean; close: () => void }) {
  const t = useText();
  const layers = useStore(activeShortcuts);
  const all = opened ? layers.flatMap((layer) => layer.current) : [];
  return (
    <Dialog opened={opened} onClose={close} title={t.shortcuts.title} size="xl">
      <div className={classes.groups}>
        {order.map((group) => {
          const groupShortcuts = all.filter(
            (shortcut, i) =>
              shortcut.keys !== '' &&
              shortcut.group === group &&
              all.findLastIndex((other) => other.keys === shortcut.keys) === i,
          );
          if (groupShortcuts.length === 0) return null;
          return (
            <section key={group} aria-label={t.shortcuts[group]}>
              <h3>{t.shortcuts[group]}</h3>
              <dl className={classes.keys}>
                {groupShortcuts.map((shortcut) => (
                  <div key={shortcut.keys}>
                    <dt>{shortcut.label}</dt>
                    <dd>
                      {shortcut.keys.split(' ').map((key, i) => (
                        <span key={key}>
                          {i > 0 && <span className="faint"> {t.shortcuts.then} </span>}
                          <Kbd>{keyName(key, t.common.controlKey)}</Kbd>
                        </span>
                      ))}
                    </dd>
                  </div>
                ))}
              </dl>
            </section>
          );
        })}
      </div>
    </Dialog>
  );
}
