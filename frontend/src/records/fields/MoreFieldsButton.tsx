import { IconChevronDown, IconChevronUp } from '@tabler/icons-react';
import { useText } from '@/state/language';
import { TextButton } from '@/ui/buttons';
import classes from './property.module.css';

/** Shows or hides the rarely used fields of a form or a record. */
export function MoreFieldsButton({ expanded, onChange }: { expanded: boolean; onChange: (expanded: boolean) => void }) {
  const t = useText();
  const Chevron = expanded ? IconChevronUp : IconChevronDown;
  return (
    <TextButton
      neutral
      className={classes.moreFields}
      aria-expanded={expanded}
      onClick={() => {
        onChange(!expanded);
      }}
    >
      {expanded ? t.ticket.fewer : t.ticket.more}
      <Chevron size={14} stroke={1.5} aria-hidden />
    </TextButton>
  );
}
