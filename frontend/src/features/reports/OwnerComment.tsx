import { Button, Group, Menu, Text, Textarea } from '@mantine/core';
import { useMutation, useQuery } from '@tanstack/react-query';
import type { ReportComment } from '@/bridge/api.gen';
import { put } from '@/bridge/http';
import { liveQuery } from '@/bridge/liveQuery';
import type { ReportQuery } from '@/bridge/reports';
import { useDraft } from '@/state/drafts';
import { useLanguage, useText } from '@/state/language';
import { DropdownMenu } from '@/ui/dropdowns';

export type ServiceReportScope = Pick<ReportQuery, 'period' | 'from' | 'to' | 'where'>;

const lengthMax = 4000;

/** Loads the comment for a period and scope. Unsaved text is a draft of that comment, so it does not follow to another period. */
export function useOwnerComment(scope: ServiceReportScope) {
  const language = useLanguage();
  const query = useQuery(liveQuery('/service-report/comment', { query: { ...scope, language } }));
  const stored = query.data?.comment;
  const [draft, setDraft] = useDraft<string | null>(
    `report-comment:${stored?.id ?? ''}`,
    null,
    (value) => typeof value === 'string',
  );
  const saving = useMutation({
    // The dates are those that the author saw. A named period can have moved on since.
    mutationFn: async ({ from, to, text }: ReportComment) => {
      await put('/service-report/comment', { query: { from, to, where: scope.where, language }, body: { text } });
      await query.refetch();
    },
  });
  const discard = () => {
    setDraft(null);
    saving.reset();
  };
  /** Saves the draft, if there is one, and says whether that succeeded. */
  const save = async () => {
    if (stored === undefined || draft === null) return true;
    try {
      await saving.mutateAsync({ ...stored, text: draft });
      setDraft(null);
      return true;
    } catch {
      return false; // the field shows the error
    }
  };
  const error = query.error ?? saving.error;
  return {
    stored,
    others: query.data?.others ?? [],
    draft,
    setDraft,
    save,
    discard,
    error,
    isSaving: saving.isPending,
  };
}

interface OwnerCommentProps {
  comment: ReturnType<typeof useOwnerComment>;
  /** Called with a comment on another period that the user wants to see. */
  onOpen: (other: ReportComment) => void;
}

/** The field for the owner's comment, with its author and the comments on other periods. */
export function OwnerComment({ comment, onOpen }: OwnerCommentProps) {
  const t = useText();
  const { stored, draft, others } = comment;
  const byline = stored?.byline ?? '';
  return (
    <>
      <Textarea
        label={stored ? t.serviceReport.commentFor({ period: stored.period }) : t.serviceReport.comment}
        description={t.serviceReport.commentHint}
        autosize
        minRows={5}
        maxRows={10}
        maxLength={lengthMax}
        readOnly={stored === undefined || comment.isSaving}
        value={draft ?? stored?.text ?? ''}
        error={comment.error?.message}
        onChange={({ currentTarget: { value } }) => {
          comment.setDraft(value === stored?.text ? null : value);
        }}
      />
      <Group gap="xs">
        <Button size="xs" variant="default" onClick={() => void comment.save()}>
          {t.serviceReport.saveComment}
        </Button>
        {draft !== null && (
          <Button size="xs" variant="subtle" color="gray" onClick={comment.discard}>
            {t.common.discardDraft}
          </Button>
        )}
        <Text component="output" size="xs" c="dimmed" flex={1}>
          {draft === null ? byline && t.serviceReport.saved({ byline }) : t.serviceReport.unsaved}
        </Text>
        {others.length > 0 && (
          <DropdownMenu
            position="bottom-end"
            button={
              <Button size="xs" variant="subtle" color="gray">
                {t.serviceReport.otherComments}
              </Button>
            }
          >
            <Menu.Dropdown mah={260} style={{ overflowY: 'auto' }}>
              {others.map((other) => (
                <Menu.Item
                  key={other.id}
                  onClick={() => {
                    onOpen(other);
                  }}
                >
                  {other.period}
                </Menu.Item>
              ))}
            </Menu.Dropdown>
          </DropdownMenu>
        )}
      </Group>
    </>
  );
}
