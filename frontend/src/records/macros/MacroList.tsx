import { Kbd } from '@mantine/core';
import { useEffect, useRef } from 'react';
import type { Macro } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import classes from './macros.module.css';

interface MacroListProps {
  macros: readonly Macro[];
  /** the key of the selected macro that awaits confirmation */
  chosen?: string;
  busy: boolean;
  choose: (macro: Macro) => void;
}

/** Lists macros for selection by digit or click. */
export function MacroList({ macros, chosen, busy, choose }: MacroListProps) {
  const t = useText();
  const byDigit = useRef<(digit: string) => boolean>(() => false);
  useEffect(() => {
    byDigit.current = (digit) => {
      const macro = macros.find((one) => String(one.digit) === digit);
      if (macro === undefined || busy) return false;
      choose(macro);
      return true;
    };
  });
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const isModified = event.ctrlKey || event.metaKey || event.altKey || event.repeat;
      if (!isModified && byDigit.current(event.key)) event.preventDefault();
    };
    window.addEventListener('keydown', onKey);
    return () => {
      window.removeEventListener('keydown', onKey);
    };
  }, []);
  return (
    <ul className={classes.list} aria-label={t.macros.open}>
      {macros.map((macro, i) => (
        <li key={macro.key}>
          <button
            type="button"
            className={classes.macro}
            disabled={busy}
            {...(i === 0 ? { 'data-autofocus': true } : {})}
            {...(chosen === undefined ? {} : { 'aria-pressed': chosen === macro.key })}
            onClick={() => {
              choose(macro);
            }}
          >
            <span>{macro.digit !== undefined && <Kbd>{macro.digit}</Kbd>}</span>
            <span>
              {t.term(macro.label)}
              <div className={classes.does}>
                {[
                  ...macro.says,
                  ...(macro.reply === undefined ? [] : [t.macros.repliesToRequester]),
                  ...(macro.note === undefined ? [] : [t.macros.addsNote]),
                ].join(' · ')}
              </div>
            </span>
          </button>
        </li>
      ))}
    </ul>
  );
}
