import { Checkbox, Radio } from '@mantine/core';
import type { ImportDocuments } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { Select } from '@/ui/inputs/Select';

export type DocumentKind = ImportDocuments['kind'];

/** Asks whether documents become articles or, for those who may change the configuration, runbooks. */
export function DocumentKindSelect({ kind, choose }: { kind: DocumentKind; choose: (kind: DocumentKind) => void }) {
  const t = useText().importExport;
  const kinds: DocumentKind[] = useMay('config.publish') || kind === 'runbook' ? ['article', 'runbook'] : ['article'];
  return (
    <Select
      label={t.kind}
      description={kind === 'runbook' ? t.documents.runbookHint : t.documents.articleHint}
      inputWrapperOrder={['label', 'input', 'description']}
      data={kinds.map((value) => ({ value, label: t.documents[value] }))}
      value={kind}
      onChange={choose}
      maw={520}
    />
  );
}

interface Props {
  documents: ImportDocuments;
  answer: (answers: Record<string, string>) => void;
}

/** Shows the choices that apply to the previewed documents. */
export function DocumentOptions({ documents, answer }: Props) {
  const t = useText().importExport.documents;
  return (
    <>
      <DocumentKindSelect
        kind={documents.kind}
        choose={(kind) => {
          answer({ kind });
        }}
      />
      {documents.asksForReaders === true && (
        <Radio.Group
          label={t.readers}
          description={t.readersHint}
          value={documents.readers ?? null}
          onChange={(readers) => {
            answer({ readers });
          }}
        >
          <Radio value="agents" mt="xs" label={t.readersAgents} />
          {documents.kind === 'article' && <Radio value="portal" mt="xs" label={t.readersPortal} />}
        </Radio.Group>
      )}
      {documents.pages.some((page) => page.restricted === true) && (
        <Checkbox
          label={t.restricted}
          checked={documents.importsRestricted}
          onChange={(event) => {
            answer({ restricted: event.currentTarget.checked ? 'import' : 'skip' });
          }}
        />
      )}
      {documents.pages.some((page) => page.namesake === true) && (
        <Checkbox
          label={t.namesakes}
          checked={documents.replacesNamesakes}
          onChange={(event) => {
            answer({ namesakes: event.currentTarget.checked ? 'replace' : 'keep' });
          }}
        />
      )}
    </>
  );
}
