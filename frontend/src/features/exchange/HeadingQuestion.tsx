import { Button, Checkbox } from '@mantine/core';
import { useState } from 'react';
import type { ImportOutlineLine } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { Select } from '@/ui/inputs/Select';
import classes from './exchange.module.css';

const levels = [0, 1, 2, 3, 4, 5, 6];

interface Props {
  outline: ImportOutlineLine[];
  startsOpen: boolean;
  choose: (about: string, level: string) => void;
}

/** Lists a page's headings, the lines that stand out and, on request, all short lines, and lets the user choose the level of each. */
export function HeadingQuestion({ outline, startsOpen, choose }: Props) {
  const t = useText().importExport.documents;
  const [isOpen, setOpen] = useState(startsOpen);
  const [showsAll, setShowsAll] = useState(outline.every((line) => line.isPlain));
  const choices = levels.map((level) => ({
    value: String(level),
    label: level === 0 ? t.noHeading : t.headingLevel({ level }),
  }));
  return (
    <details
      open={isOpen}
      onToggle={(event) => {
        setOpen(event.currentTarget.open);
      }}
    >
      <summary>{t.whichHeadings}</summary>
      {isOpen && (
        <div className={classes.outline}>
          {outline.some((line) => line.isPlain) && (
            <Checkbox
              size="xs"
              mb="xs"
              label={t.allLines}
              checked={showsAll}
              onChange={(event) => {
                setShowsAll(event.currentTarget.checked);
              }}
            />
          )}
          {outline.map(({ number, text, level, isPlain }, at) => {
            const about = `heading:${String(number)}`;
            if (isPlain === true && level === 0) {
              // A select for each of a long document's lines would take seconds to show.
              const promote = () => {
                choose(about, String(outline.slice(0, at).findLast((line) => line.level > 0)?.level ?? 2));
              };
              return (
                showsAll && (
                  <div key={number} className={classes.outlineLine}>
                    <Button
                      size="compact-xs"
                      variant="subtle"
                      aria-label={`${t.makeHeading}: ${text}`}
                      onClick={promote}
                    >
                      {t.makeHeading}
                    </Button>
                    {text}
                  </div>
                )
              );
            }
            return (
              <div key={number} className={classes.outlineLine}>
                <Select
                  comboboxProps={{ keepMounted: false }}
                  size="xs"
                  data={choices}
                  value={String(level)}
                  aria-label={text}
                  onChange={(chosen) => {
                    choose(about, chosen);
                  }}
                />
                {level === 0 ? text : <strong style={{ paddingInlineStart: `${String(level - 1)}em` }}>{text}</strong>}
              </div>
            );
          })}
        </div>
      )}
    </details>
  );
}
