import { IconAlertTriangle, IconInfoCircle, type Icon } from '@tabler/icons-react';
import type { ConfigProblem } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import classes from './config.module.css';
import { useFileTitle } from './fileNames';
import { withKeyLabels } from './keyLabels';

type OpenAtLine = (path: string, line: number) => void;

interface ProblemListProps {
  problems: readonly ConfigProblem[];
  open: OpenAtLine;
  /** Whether keys are named as in YAML. Otherwise they are named as in the forms. */
  showsYamlKeys?: boolean;
}

/** Lists the draft's validation errors by file and line, with the allowed values. A click jumps to the line. */
export function ProblemList({ problems, open, showsYamlKeys = false }: ProblemListProps) {
  const t = useText();
  return (
    <Findings
      findings={
        showsYamlKeys ? problems : problems.map((one) => ({ ...one, what: withKeyLabels(t, one.file, one.what) }))
      }
      tone="bad"
      icon={IconAlertTriangle}
      title={t.config.problems({ count: problems.length })}
      hint={t.config.problemsHint}
      open={open}
    />
  );
}

/** Lists settings in the files that have no effect. They do not block publishing. */
export function NoticeList({ notices, open }: { notices: readonly ConfigProblem[]; open: OpenAtLine }) {
  const t = useText();
  return (
    <Findings
      findings={notices}
      tone="idle"
      icon={IconInfoCircle}
      title={t.config.notices({ count: notices.length })}
      hint={t.config.noticesHint}
      open={open}
    />
  );
}

interface FindingsProps {
  findings: readonly ConfigProblem[];
  tone: 'bad' | 'idle';
  icon: Icon;
  title: string;
  hint: string;
  open: OpenAtLine;
}

/** Lists validation problems or notices, each with a button that opens its file at the line. Renders nothing if there are none. */
function Findings({ findings, tone, icon: Picture, title, hint, open }: FindingsProps) {
  const t = useText();
  const titleOf = useFileTitle();
  if (findings.length === 0) return null;
  return (
    <section className={classes.findings} data-tone={tone} aria-label={title}>
      <p role="status">
        <Picture size={16} stroke={1.5} aria-hidden /> <b>{title}.</b> {hint}
      </p>
      <ul>
        {findings.map((finding, i) => (
          <li key={`${finding.file}:${String(finding.line)}:${String(i)}`}>
            <button
              type="button"
              onClick={() => {
                open(finding.file, finding.line);
              }}
              aria-label={t.config.jump({ file: titleOf(finding.file), line: finding.line })}
            >
              {titleOf(finding.file)}, {t.config.line({ count: finding.line })}
            </button>
            <span>
              {finding.what}
              {finding.meant !== undefined && <b> {t.config.didYouMean({ suggestion: finding.meant })}</b>}
            </span>
            {finding.allowed !== undefined && finding.allowed !== '' && (
              <span className={classes.allowed}>{t.config.allowed({ values: finding.allowed })}</span>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
