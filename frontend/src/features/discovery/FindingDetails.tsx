import { IconAlertTriangle } from '@tabler/icons-react';
import type { DiscoveryFinding } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { ToneBadge } from '@/ui/badges';
import classes from './discovery.module.css';

const lowPercent = 10;

/** Shows why a device could not be read, its supply levels, and what accepting it would change. */
export function FindingDetails({ finding }: { finding: DiscoveryFinding }) {
  const t = useText();
  const messages = t.discovery.review;
  const differences = finding.differences.map(({ field, label, here, there, kept }) => {
    const [before, after] = field === 'class' || field === 'status' ? [t.term(here), t.term(there)] : [here, there];
    return (
      <div key={field + here + there}>
        <span className="muted">{t.term(label)}: </span>
        {kept ? (
          messages.kept({ entered: before || '–', found: after })
        ) : (
          <>
            {before !== '' && <del>{before}</del>}
            {before !== '' && after !== '' && ' → '}
            {after}
          </>
        )}
      </div>
    );
  });
  return (
    <>
      {finding.problem !== undefined && <ToneBadge wrap tone="risk" icon={IconAlertTriangle} label={finding.problem} />}
      {finding.asset !== undefined && differences}
      <div className={classes.levels}>
        {finding.levels.map((level) => {
          const label = messages.level(level);
          return level.percent <= lowPercent ? (
            <ToneBadge key={label} wrap tone="risk" icon={IconAlertTriangle} label={label} />
          ) : (
            <span key={label}>{label}</span>
          );
        })}
      </div>
      {finding.asset === undefined && differences.length > 0 && (
        <details>
          <summary className="muted">{messages.values({ count: differences.length })}</summary>
          {differences}
          <div className="muted">{finding.description}</div>
        </details>
      )}
    </>
  );
}
