import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import type { ArticleView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { useNow } from '@/state/clock';
import { useRecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { Attachments } from '@/records/attachments/Attachments';
import { CreateForm } from '@/records/form/CreateForm';
import { LongText } from '@/records/fields/LongText';
import { CompareVersionsButton } from '@/records/fields/Versions';
import { useKind } from '@/records/kinds';
import { Page } from '@/ui/page';
import { fieldNamed, RecordPage } from '@/records/page/RecordPage';
import { ApprovalCard } from '@/records/approval/ApprovalCard';
import { StateButtons } from '@/records/workflow/StateButtons';
import { LoadedRecord } from '@/records/LoadedRecord';
import { Feedback } from './Feedback';
import { ReviewDue } from './ReviewDue';
import { nextReviewDate } from './reviews';

/** Loads a knowledge article and shows its page. */
export function ArticleScreen({ id }: { id: string }) {
  const query = useQuery(queries.article(id));
  return <LoadedRecord query={query}>{(article) => <ArticlePage key={id} article={article} />}</LoadedRecord>;
}

const properties = ['owner', 'review_on', 'category', 'services', 'tags', 'in_portal', 'helpful', 'not_helpful'];

/**
 * Lays out an article: its editable body, review notice, open approval, version comparison, attachments and feedback. The sidebar holds its
 * properties and the buttons that change its status.
 */
function ArticlePage({ article }: { article: ArticleView }) {
  const t = useText();
  const edits = useRecordEdits(article.id);
  const body = fieldNamed(article, 'body');
  const status = fieldNamed(article, 'status');
  return (
    <RecordPage
      record={article}
      back={{ to: '/knowledge' }}
      sideTitle={t.knowledge.properties}
      properties={properties}
      side={
        status === undefined ? null : (
          <StateButtons
            record={article}
            field={status}
            next={article.next ?? []}
            edits={edits}
            label={(_to, name) => t.term(name)}
          />
        )
      }
    >
      {() => (
        <>
          <ReviewDue article={article} />
          {article.approval?.open === true && <ApprovalCard id={article.id} approval={article.approval} />}
          {body !== undefined && (
            <LongText
              recordId={article.id}
              field={body}
              edits={edits}
              html={article.html}
              placeholder={t.knowledge.addBody}
              pictures
              sideBySide
              noHeading
            />
          )}
          {body !== undefined && <CompareVersionsButton id={article.id} field="body" label={article.title} />}
          <Attachments id={article.id} />
          <Feedback article={article} />
        </>
      )}
    </RecordPage>
  );
}

/** The default number of months until a new article's first review. */
const firstReviewMonths = 12;

/** The form for a new article. The owner defaults to the user, and the review date to a year from now. */
export function NewArticleScreen() {
  const t = useText();
  const title = useKind('article').texts(t).create;
  const navigate = useNavigate();
  const now = useNow();
  const me = useQuery(queries.me()).data?.person;
  return (
    <Page title={title}>
      <CreateForm
        kind="article"
        fields={['title', 'body', 'category', 'owner', 'review_on', 'services', 'tags']}
        required={['title']}
        missing={t.knowledge.titleMissing}
        submitLabel={t.knowledge.create}
        initial={{ review_on: nextReviewDate(firstReviewMonths, now), ...(me ? { owner: me.id } : {}) }}
        names={me ? { owner: me.title } : {}}
        wideText
        onCreated={(record) => void navigate({ to: '/knowledge/$id', params: { id: record.id } })}
        onBack={() => void navigate({ to: '/knowledge' })}
      />
    </Page>
  );
}
