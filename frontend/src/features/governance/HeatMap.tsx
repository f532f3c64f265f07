import { Button, Group } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Fragment } from 'react';
import type { Exposure } from '@/bridge/api.gen';
import { governanceFiles, governanceQueries } from '@/bridge/governance';
import { firstParam } from '@/lib/search';
import { useText } from '@/state/language';
import { AreaPage } from '@/ui/area';
import shared from '@/ui/area.module.css';
import type { ScreenProps } from '@/records/feature';
import { SuggestedRecords } from '@/entities/reports/SuggestedRecords';
import { useKind } from '@/records/kinds';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import { ListButton } from '@/records/page/ListButton';
import { NewButton } from '@/records/page/NewButton';
import { Loaded } from '@/ui/states';
import { SegmentedControl } from '@/ui/SegmentedControl';
import { RiskBand } from './RiskBand';
import { DocumentExport } from './DocumentExport';
import classes from './governance.module.css';
import { NumberedRecordLink } from './RecordLines';
import { GovernanceNav } from './GovernanceNav';

const cellKey = ({ likelihood, impact }: Exposure) => `${String(likelihood)}x${String(impact)}`;

/**
 * Shows inherent or residual risks in a likelihood and impact matrix, with a list of the risks that choosing a cell filters. It also offers
 * suggested risks and a button to create one.
 */
export function HeatMapScreen({ search, setSearch }: ScreenProps) {
  const t = useText();
  const kind = useKind('risk');
  const query = useQuery(governanceQueries.heatMap());
  const when = firstParam(search['when']) === 'before' ? 'before' : 'now';
  const cell = firstParam(search['cell']);
  const risksInCell = (key: string) =>
    (query.data?.risks ?? []).filter((risk) => key === '' || cellKey(risk[when]) === key);
  const paging = useShowMore(risksInCell(cell), 30);
  return (
    <AreaPage
      title={kind.texts(t).plural}
      nav={
        <>
          <GovernanceNav />
          <SuggestedRecords kind="risk" route="/risks/proposals" />
        </>
      }
      actions={
        <>
          <DocumentExport title={t.governance.riskRegister} address={governanceFiles.riskRegister} />
          <ListButton kind="risk" label={t.governance.asList} />
          <NewButton kind="risk" primary />
        </>
      }
    >
      <Group mb="md">
        <SegmentedControl
          aria-label={t.governance.heatMap}
          value={when}
          data={[
            { value: 'now', label: t.governance.residualRisk },
            { value: 'before', label: t.governance.inherentRisk },
          ]}
          onChange={(next) => {
            setSearch({ when: next });
          }}
        />
        {cell !== '' && (
          <Button
            variant="subtle"
            onClick={() => {
              setSearch({ when });
            }}
          >
            {t.governance.allRisks}
          </Button>
        )}
      </Group>
      <Loaded query={query}>
        {({ cells }) => (
          <div className={classes.beside}>
            <div className={classes.map} role="group" aria-label={t.governance.heatMap}>
              <span className={classes.upward}>{t.fields.likelihood} →</span>
              {cells.map((matrixCell) => (
                <Fragment key={cellKey(matrixCell)}>
                  {matrixCell.impact === 1 && <span>{matrixCell.likelihood}</span>}
                  <button
                    type="button"
                    className={classes.band}
                    data-band={matrixCell.band}
                    aria-pressed={cellKey(matrixCell) === cell}
                    disabled={risksInCell(cellKey(matrixCell)).length === 0}
                    aria-label={[
                      t.fields.likelihood,
                      matrixCell.likelihood,
                      '×',
                      t.fields.risk_impact,
                      matrixCell.impact,
                      `(${t.governance.bands[matrixCell.band]}):`,
                      risksInCell(cellKey(matrixCell)).length,
                    ].join(' ')}
                    onClick={() => {
                      setSearch({ when, cell: cellKey(matrixCell) });
                    }}
                  >
                    {risksInCell(cellKey(matrixCell)).length || ''}
                  </button>
                </Fragment>
              ))}
              {['', 1, 2, 3, 4, 5].map((step) => (
                <span key={step}>{step}</span>
              ))}
              <span className={classes.across}>{t.fields.risk_impact} →</span>
            </div>
            <div>
              {paging.all === 0 && <p className="muted">{t.governance.noRisks}</p>}
              <ul className={shared.lines}>
                {paging.shown.map((risk) => (
                  <li key={risk.record.id}>
                    <div className={shared.wide}>
                      <NumberedRecordLink record={risk.record} />
                      <div className="muted">
                        {[t.term(risk.record.statusLabel ?? ''), risk.owner].filter(Boolean).join(' · ')}
                      </div>
                    </div>
                    <RiskBand exposure={risk[when]} />
                  </li>
                ))}
              </ul>
              <ShowMore state={paging} />
            </div>
          </div>
        )}
      </Loaded>
    </AreaPage>
  );
}
