import { Button } from '@mantine/core';
import { api } from '@/bridge/api';
import type { Import, ImportQuestion, ImportTable } from '@/bridge/api.gen';
import type { Catalogue } from '@/lib/i18n';
import { useText } from '@/state/language';
import { useAction } from '@/state/useAction';
import { useImportableKinds } from '@/records/kinds';
import { Select } from '@/ui/inputs/Select';
import { ColumnMappings } from './ColumnMappings';
import { describedBelow, Doubt } from './Doubt';
import classes from './exchange.module.css';
import { changesNothing, PlanView } from './PlanView';
import { QuestionInput, questionLabel } from './QuestionInput';
import { MappingActions, SavedMapping } from './SavedMapping';
import { type Corrections, isOpen, useCorrections } from './useCorrections';
import { useEverListed } from './useEverListed';

/** These questions are answered by the record type's select, or in the list of columns. */
const answeredElsewhere = ['kind', 'columns', 'values'];

const lacksSuggestion = (question: ImportQuestion) => isOpen(question) && question.suggested === undefined;

/** Returns why the mapping on the screen cannot be confirmed, or null. */
function findObstacle(t: Catalogue, job: Import, table: ImportTable, { isChecking, errors }: Corrections) {
  const unanswered = table.questions.filter(lacksSuggestion).map((question) => questionLabel(t, question));
  if (isChecking) return t.importExport.checking({ count: job.done });
  if (errors.length > 0 || job.plan === undefined) return t.importExport.correctFirst;
  return unanswered.length > 0 ? t.importExport.answerFirst({ questions: unanswered.join(', ') }) : null;
}

/** The mapping screen: how a table or an inventory is read, with the doubts first, beside the records that result. */
export function TableImport({ job, table, leave }: { job: Import; table: ImportTable; leave: () => void }) {
  const t = useText();
  const texts = t.importExport;
  const corrections = useCorrections(job);
  const run = useAction(async () => {
    if (await corrections.confirm()) await corrections.show(await api.runImport(job.id));
  });
  const questions = table.questions.filter(
    ({ about, column }) => column === undefined && !answeredElsewhere.includes(about),
  );
  const asked = useEverListed(questions.filter(isOpen).map(({ about }) => about));
  const inputs = (areAsked: boolean) =>
    questions
      .filter(({ about }) => asked.includes(about) === areAsked)
      .map((question) => <QuestionInput key={question.about} question={question} corrections={corrections} />);
  const plan = table.questions.some(lacksSuggestion) ? undefined : job.plan;
  const rejected = plan?.failed ?? 0;
  const obstacle = findObstacle(t, job, table, corrections);
  const nothingToImport =
    plan !== undefined && changesNothing(plan) && (rejected > 0 ? texts.noValidRow : texts.nothingNew);
  const reason = obstacle ?? (nothingToImport || null);
  const error = corrections.errors[0] ?? job.problem?.detail;
  return (
    <div className={classes.tableImport}>
      <section aria-label={texts.mapping} className={classes.plan}>
        <SavedMapping job={job} table={table} corrections={corrections} />
        <div className={classes.settings}>
          <KindSelect table={table} corrections={corrections} />
          {inputs(true)}
        </div>
        <ColumnMappings
          key={[table.kind, ...table.columns.map(({ name }) => name)].join()}
          table={table}
          corrections={corrections}
        />
        {inputs(false).length > 0 && <h3>{texts.settings}</h3>}
        <div className={classes.settings}>{inputs(false)}</div>
      </section>
      <div className={classes.outcome} aria-busy={corrections.isChecking}>
        {plan === undefined ? (
          <p className="muted">{texts.noPreview}</p>
        ) : (
          <PlanView done={false} title={`${texts.planTitle}: ${job.name}`} plan={plan} />
        )}
        {table.assumptions?.map((text) => (
          <p key={text} role="note" className={classes.hint}>
            {text}
          </p>
        ))}
      </div>
      <div className={classes.actions}>
        {error !== undefined && (
          <p role="alert" className={classes.failed}>
            {error}
          </p>
        )}
        <div className={classes.line}>
          <Button onClick={run.run} disabled={reason !== null} aria-describedby="import-obstacle">
            {table.questions.some(isOpen) ? texts.confirmAndRun : texts.run}
          </Button>
          {corrections.errors.length > 0 && (
            <Button variant="default" onClick={corrections.discardRefused}>
              {texts.discardRefused}
            </Button>
          )}
          <Button variant="subtle" color="gray" onClick={leave}>
            {t.common.cancel}
          </Button>
          <span id="import-obstacle" className="muted" aria-live={corrections.isChecking ? 'off' : 'polite'}>
            {reason ?? (rejected > 0 && <Doubt reason={texts.rejectedRows({ count: rejected })} />)}
          </span>
          <MappingActions job={job} table={table} corrections={corrections} isComplete={obstacle === null} />
        </div>
      </div>
    </div>
  );
}

/** Chooses which kind of record the rows are. If the file leaves that in doubt, it says so and lists the likely kinds first. */
function KindSelect({ table, corrections }: { table: ImportTable; corrections: Corrections }) {
  const t = useText();
  const likely = table.questions.find(({ about }) => about === 'kind')?.choices.map(({ key }) => key) ?? [];
  const rank = (kind: string) => (likely.includes(kind) ? likely.indexOf(kind) : likely.length);
  const kinds = useImportableKinds().toSorted((a, b) => rank(a.kind) - rank(b.kind));
  return (
    <Select
      label={t.importExport.kind}
      inputWrapperOrder={describedBelow}
      description={likely.length > 0 && <Doubt reason={t.importExport.doubts.suggested} />}
      data={kinds.map((kind) => ({ value: kind.kind, label: kind.texts(t).plural }))}
      {...corrections.bind('kind', table.kind, (kind) => ({ kind }))}
    />
  );
}
