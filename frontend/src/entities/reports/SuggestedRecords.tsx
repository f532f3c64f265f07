import { Button } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { api } from '@/bridge/api';
import type { Proposal } from '@/bridge/api.gen';
import { reportQueries } from '@/bridge/reports';
import { formatPercentages } from '@/lib/numbers';
import { useLanguage, useText } from '@/state/language';
import { useAction } from '@/state/useAction';
import shared from '@/ui/area.module.css';
import { mayCreate, useKind, useRecordPath } from '@/records/kinds';
import classes from './reports.module.css';

/**
 * Lists the new records of `kind` that the API endpoint `route` suggests, each with its reason and a button that
 * creates and opens it. Hidden if there are none or the user may not create that kind.
 */
export function SuggestedRecords({
  kind,
  route,
}: {
  kind: string;
  route: Parameters<typeof reportQueries.proposals>[0];
}) {
  const t = useText();
  const language = useLanguage();
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  const may = mayCreate(useKind(kind));
  const proposals = useQuery(reportQueries.proposals(route, language)).data?.proposals ?? [];
  const creation = useAction(({ id, fields }: Proposal) => api.create(kind, { id, fields }), {
    onSuccess: (created) => navigate({ to: pathOf(created) }),
  });
  if (proposals.length === 0 || !may) return null;
  return (
    <details className={classes.proposed} open>
      <summary>{t.reports.proposals({ count: proposals.length })}</summary>
      <ul className={shared.lines}>
        {proposals.map((proposal) => (
          <li key={proposal.id}>
            <div className={shared.wide}>
              {proposal.title}
              <div className="muted">{formatPercentages(proposal.reason, language)}</div>
            </div>
            <Button
              size="compact-sm"
              variant="default"
              aria-label={`${t.reports.acceptSuggestion}: ${proposal.title}`}
              onClick={() => {
                creation.mutate(proposal);
              }}
            >
              {t.reports.acceptSuggestion}
            </Button>
          </li>
        ))}
      </ul>
    </details>
  );
}
