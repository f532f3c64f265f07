import { Link } from '@tanstack/react-router';
import type { UseFile, UseGroup, Uses } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { RecordLink } from '../links';
import classes from './uses.module.css';

/** Lists where a record is used. If `successor` is an id or null, each line also says what retiring the record does to it. */
export function UseList({ uses, successor }: { uses: Uses; successor?: string | null | undefined }) {
  const messages = useText().uses;
  if (uses.groups.length + uses.files.length === 0) return <p className="muted">{messages.none}</p>;
  const hasSuccessor = typeof successor === 'string';
  const ofGroup = ({ passes, returns, open, field, effect, restricted = [] }: UseGroup) => {
    if (effect !== undefined && open > 0) return effect;
    if (!passes || open === 0) return messages.stays;
    if (hasSuccessor) {
      const count = restricted.reduce((sum, work) => sum + (work.members.includes(successor) ? 0 : work.open), 0);
      return count === 0 ? messages.passes : messages.restricted({ count });
    }
    if (field === 'links') return messages.stays;
    return returns ? messages.returns : messages.reported;
  };
  const ofFile = ({ passes }: UseFile) => {
    if (!passes) return messages.stays;
    return hasSuccessor && uses.filesFollow ? messages.passes : messages.reported;
  };
  const outcome = (text: string) => successor !== undefined && <span className={classes.outcome}>{text}</span>;
  return (
    <ul className={classes.list} aria-label={messages.title}>
      {uses.groups.map((group) => (
        <li key={`${group.kind}.${group.field}`}>
          <GroupLine group={group} />
          {outcome(ofGroup(group))}
        </li>
      ))}
      {uses.files.map((file) => (
        <li key={file.path}>
          <span>
            {messages.configuration} ·{' '}
            <Link to="/configuration" search={{ file: file.path }}>
              {file.label === '' ? file.path : file.label}
            </Link>
          </span>
          {outcome(ofFile(file))}
        </li>
      ))}
    </ul>
  );
}

/** Counts the records of one kind and field, and expands to the current ones. */
function GroupLine({ group: { kindLabel, fieldLabel, open, finished, records } }: { group: UseGroup }) {
  const messages = useText().uses;
  const counts = [
    open > 0 && messages.current({ count: open }),
    finished > 0 && messages.finished({ count: finished }),
  ];
  const heading = `${kindLabel} · ${fieldLabel}: ${counts.filter(Boolean).join(', ')}`;
  if (open === 0) return <span>{heading}</span>;
  return (
    <details>
      <summary>{heading}</summary>
      <ul>
        {records.map((record) => (
          <li key={record.id}>
            <RecordLink record={record} />
          </li>
        ))}
        {open > records.length && <li className="muted">{messages.more({ count: open - records.length })}</li>}
      </ul>
    </details>
  );
}
