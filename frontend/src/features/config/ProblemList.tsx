import { IconAlertTriangle, IconInfoCircle, type Icon } from '@tabler/icons-react';
import type { ConfigProblem } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import classes from './config.module.css';

type Open = (path: string, line: number) => void;

/** What is wrong in the draft, by file and line, with what would be allowed. A click goes to the line. */
export function ProblemList({ problems, open }: { problems: readonly ConfigProblem[]; open: Open }) {
  const t = useText();
  return (
    <Findings
      found={problems}
      tone="bad"
      icon={IconAlertTriangle}
      title={t.config.problems(problems.length)}
      hint={t.config.problemsHint}
      open={open}
    />
  );
}

/** What the files hold that does nothing here; it hinders nobody. */
export function NoticeList({ notices, open }: { notices: readonly ConfigProblem[]; open: Open }) {
  const t = useText();
  return (
    <Findings
      found={notices}
      tone="idle"
      icon={IconInfoCircle}
      title={t.config.notices(notices.length)}
      hint={t.config.noticesHint}
      open={open}
    />
  );
}

interface FindingsProps {
  found: readonly ConfigProblem[];
  tone: 'bad' | 'idle';
  icon: Icon;
  title: string;
  hint: string;
  open: Open;
}

function Findings({ found, tone, icon: Picture, title, hint, open }: FindingsProps) {
  const t = useText();
  if (found.length === 0) return null;
  return (
    <section className={classes.findings} data-tone={tone} aria-label={title}>
      <p role="status">
        <Picture size={16} stroke={1.5} aria-hidden /> <b>{title}.</b> {hint}
      </p>
      <ul>
        {found.map((one, i) => (
          <li key={`${one.file}:${String(one.line)}:${String(i)}`}>
            <button
              type="button"
              onClick={() => {
                open(one.file, one.line);
              }}
              aria-label={t.config.jump(one.file, one.line)}
            >
              {one.file}, {t.config.line(one.line)}
            </button>
            <span>
              {t.config.found(one.what)}
              {one.meant !== undefined && <b> {t.config.meant(one.meant)}</b>}
            </span>
            {one.allowed !== undefined && one.allowed !== '' && (
              <span className={classes.allowed}>{t.config.allowed(one.allowed)}</span>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
