import { Button, Textarea, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { IconThumbDown, IconThumbUp } from '@tabler/icons-react';
import { useState } from 'react';
import type { ArticleView, ArticleFeedback } from '@/bridge/api.gen';
import { type RecordEdits, useRecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { toast } from '@/state/toasts';
import { RelativeTime } from '@/ui/RelativeTime';
import { fieldNamed } from '@/records/page/RecordPage';
import { Form, SubmitButton, useForm } from '@/ui/Form';
import classes from './knowledge.module.css';

/** Lets readers rate an article and comment to its owner, and lists the comments. */
export function Feedback({ article }: { article: ArticleView }) {
  const t = useText();
  const edits = useRecordEdits(article.id);
  const [helped, setHelped] = useState<boolean | null>(null);
  const rate = (helpful: boolean) => {
    void edits.save('rate', [{ op: 'count', field: helpful ? 'helpful' : 'not_helpful', delta: 1 }]).then((stored) => {
      if (stored) setHelped(helpful);
    });
  };
  return (
    <>
      {helped === null ? (
        <div className={classes.helpful}>
          <span className="muted">{t.knowledge.wasHelpful}</span>
          {[true, false].map((helpful) => (
            <Button
              key={String(helpful)}
              variant="default"
              size="compact-sm"
              leftSection={
                helpful ? (
                  <IconThumbUp size={14} stroke={1.5} aria-hidden />
                ) : (
                  <IconThumbDown size={14} stroke={1.5} aria-hidden />
                )
              }
              onClick={() => {
                rate(helpful);
              }}
            >
              {helpful ? t.knowledge.helpful : t.knowledge.notHelpful}
            </Button>
          ))}
          {article.helped > 0 && (
            <span className="muted">{t.knowledgeReview.helpedTickets({ count: article.helped })}</span>
          )}
        </div>
      ) : (
        <CommentForm
          article={article}
          edits={edits}
          helped={helped}
          done={() => {
            setHelped(null);
          }}
        />
      )}
      <FeedbackComments comments={article.remarks} edits={edits} />
    </>
  );
}

/** Asks for an optional comment after a rating, and appends it to the article's feedback. */
function CommentForm({
  article,
  edits,
  helped,
  done,
}: {
  article: ArticleView;
  edits: RecordEdits;
  helped: boolean;
  done: () => void;
}) {
  const t = useText();
  const [text, setText] = useInputState('');
  const owner = fieldNamed(article, 'owner')?.display ?? '';
  const form = useForm(async () => {
    const value = { text: text.trim(), helped };
    if (!(await edits.save('rate', [{ op: 'append', field: 'feedback', value }]))) return;
    toast({ tone: 'good', message: t.knowledge.thanks });
    done();
  });
  return (
    <Form form={form} className={classes.word} disabled={text.trim() === ''}>
      <Textarea
        label={helped ? t.knowledgeReview.whatHelped : t.knowledgeReview.whatIsMissing}
        description={
          owner === '' ? t.knowledgeReview.feedbackWithoutOwner : t.knowledgeReview.feedbackRecipient({ owner })
        }
        value={text}
        autosize
        autoFocus
        minRows={2}
        maxRows={8}
        onChange={setText}
      />
      <SubmitButton size="compact-sm">{t.knowledgeReview.send}</SubmitButton>{' '}
      <Button size="compact-sm" variant="subtle" color="gray" onClick={done}>
        {t.knowledgeReview.skipFeedback}
      </Button>
    </Form>
  );
}

/** Lists the readers' comments with their replies. Editors get a reply form under each unanswered one. */
function FeedbackComments({ comments, edits }: { comments: readonly ArticleFeedback[]; edits: RecordEdits }) {
  const t = useText();
  const canEdit = useMay('article.edit');
  if (comments.length === 0) return null;
  return (
    <section aria-label={t.knowledgeReview.remarks}>
      <h2 className={classes.remarksTitle}>{t.knowledgeReview.remarks}</h2>
      <ul className={classes.remarks}>
        {comments.map((remark) => (
          <li key={remark.item}>
            {remark.helped ? (
              <IconThumbUp size={14} stroke={1.5} role="img" aria-label={t.knowledge.helpful} />
            ) : (
              <IconThumbDown size={14} stroke={1.5} role="img" aria-label={t.knowledge.notHelpful} />
            )}
            <div>
              <p>{remark.text}</p>
              <span className="muted">
                {remark.by?.title} · <RelativeTime at={remark.at} />
              </span>
              {remark.answered ? (
                <p className="muted">
                  {remark.answerer?.title}:{' '}
                  {remark.answer === undefined || remark.answer === '' ? t.knowledgeReview.done : remark.answer}
                </p>
              ) : (
                canEdit && <ReplyToComment comment={remark} edits={edits} />
              )}
            </div>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Marks a reader's comment as answered, with an optional reply. */
function ReplyToComment({ comment, edits }: { comment: ArticleFeedback; edits: RecordEdits }) {
  const t = useText();
  const [text, setText] = useInputState('');
  const form = useForm(() => {
    const value = { text: text.trim(), answers: comment.item };
    return edits.save('reply', [{ op: 'append', field: 'feedback', value }]);
  });
  return (
    <Form form={form} className={classes.answer}>
      <TextInput
        size="xs"
        aria-label={t.knowledgeReview.answerTo({ text: comment.text })}
        placeholder={t.knowledgeReview.answer}
        value={text}
        onChange={setText}
      />
      <SubmitButton size="compact-sm" variant="default">
        {t.knowledgeReview.done}
      </SubmitButton>
    </Form>
  );
}
