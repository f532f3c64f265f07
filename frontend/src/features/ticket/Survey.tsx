import { Button, Group, Radio, Textarea } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { reportApi, reportQueries } from '@/bridge/reports';
import { useDraft } from '@/state/drafts';
import { useText } from '@/state/language';
import shared from '@/ui/area.module.css';
import { Section } from '@/ui/page';
import { Select } from '@/ui/inputs/Select';
import { FormDialog, useForm } from '@/ui/Form';

/** Shows the requester's satisfaction rating of a resolved ticket, or offers to record one. */
export function Survey({ id, mayRecord }: { id: string; mayRecord: boolean }) {
  const messages = useText().reports;
  const { open = false, rating, by } = useQuery(reportQueries.survey(id)).data ?? {};
  const [dialogOpen, { open: openDialog, close: closeDialog }] = useDisclosure();
  if (!open || (rating === undefined && !mayRecord)) return null;
  return (
    <Section title={messages.survey} hint={by?.title}>
      {rating === undefined ? (
        <Button size="compact-sm" variant="default" onClick={openDialog}>
          {messages.ask}
        </Button>
      ) : (
        <p className={shared.said}>
          {[
            messages.rated({ rating: rating.mark }),
            rating.recommend !== undefined && messages.recommended({ score: rating.recommend }),
            rating.text,
          ]
            .filter(Boolean)
            .join(' · ')}
        </p>
      )}
      {dialogOpen && rating === undefined && <SurveyDialog id={id} onClose={closeDialog} />}
    </Section>
  );
}

/** Returns the whole numbers from `from` to `to`, both included, as strings for the options of a rating. */
const scale = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, i) => String(from + i));
const isText = (value: unknown) => typeof value === 'string';

/** Records a satisfaction rating from 1 to 5, with an optional recommendation score from 0 to 10 and a comment. */
function SurveyDialog({ id, onClose }: { id: string; onClose: () => void }) {
  const t = useText();
  const messages = t.reports;
  const [score, setScore] = useState('');
  const [recommend, setRecommend] = useState('');
  const [text, setText, drop] = useDraft<string>(`${id}/survey`, '', isText);
  const form = useForm(async () => {
    await reportApi.rate(id, {
      mark: Number(score),
      text,
      ...(recommend === '' ? {} : { recommend: Number(recommend) }),
    });
    drop();
  });
  return (
    <FormDialog
      form={form}
      onClose={onClose}
      title={messages.survey}
      disabled={score === ''}
      submitLabel={t.common.save}
      submitProps={{ fullWidth: true }}
    >
      <Radio.Group label={messages.ratingQuestion} value={score} onChange={setScore}>
        <Group mt="xs">
          {scale(1, 5).map((value) => (
            <Radio key={value} size="md" value={value} label={value} />
          ))}
        </Group>
      </Radio.Group>
      <Select
        label={messages.recommend}
        data={scale(0, 10)}
        value={recommend || null}
        onClear={() => {
          setRecommend('');
        }}
        onChange={setRecommend}
      />
      <Textarea
        label={messages.comment}
        value={text}
        onChange={(event) => {
          setText(event.currentTarget.value);
        }}
      />
    </FormDialog>
  );
}
