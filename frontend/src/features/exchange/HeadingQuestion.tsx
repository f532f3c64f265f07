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

/** Lists a page's headings and the lines that stand out, and lets the user choose the level of each. */
export function HeadingQuestion({ outline, startsOpen, choose }: Props) {
  const t = useText().importExport.documents;
  const [isOpen, setOpen] = useState(startsOpen);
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
          {outline.map(({ number, text, level }) => (
            <div key={number}>
              <Select
                comboboxProps={{ keepMounted: false }}
                size="xs"
                data={choices}
                value={String(level)}
                aria-label={text}
                onChange={(chosen) => {
                  choose(`heading:${String(number)}`, chosen);
                }}
              />
              {level === 0 ? text : <strong style={{ paddingInlineStart: `${String(level - 1)}em` }}>{text}</strong>}
            </div>
          ))}
        </div>
      )}
    </details>
  );
}
