import { Button, Group, NativeSelect, Radio, Stack, Textarea } from '@mantine/core';
import { useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { reportApi, reportQueries } from '@/bridge/reports';
import { useDraft } from '@/state/drafts';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import shared from '@/ui/area.module.css';
import { Dialog } from '@/ui/Dialog';
import { Section } from '@/ui/page';

/** What the caller said of a resolved ticket; until they have, they can on this screen. */
export function Survey({ id, may }: { id: string; may: boolean }) {
  const words = useText().figures;
  const { open = false, rating, by } = useQuery(reportQueries.survey(id)).data ?? {};
  const [asking, setAsking] = useState(false);
  if (!open || (rating === undefined && !may)) return null;
  return (
    <Section title={words.survey} hint={by?.title}>
      {rating === undefined ? (
        <Button
          size="compact-sm"
          variant="default"
          onClick={() => {
            setAsking(true);
          }}
        >
          {words.ask}
        </Button>
      ) : (
        <p className={shared.said}>
          {[
            words.marked(rating.mark),
            rating.recommend !== undefined && words.recommended(rating.recommend),
            rating.text,
          ]
            .filter(Boolean)
            .join(' · ')}
        </p>
      )}
      {asking && rating === undefined && (
        <Asking
          id={id}
          onClose={() => {
            setAsking(false);
          }}
        />
      )}
    </Section>
  );
}

const scale = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, i) => String(from + i));
const isText = (value: unknown) => typeof value === 'string';

function Asking({ id, onClose }: { id: string; onClose: () => void }) {
  const t = useText();
  const words = t.figures;
  const [mark, setMark] = useState('');
  const [recommend, setRecommend] = useState('');
  const [text, setText, drop] = useDraft<string>(`${id}/survey`, '', isText);
  const rating = useMutation({
    mutationFn: () =>
      reportApi.rate(id, { mark: Number(mark), text, ...(recommend === '' ? {} : { recommend: Number(recommend) }) }),
    onSuccess: () => {
      drop();
    },
    onError: toastError,
  });
  return (
    <Dialog opened onClose={onClose} title={words.survey}>
      <Stack>
        <Radio.Group label={words.mark} value={mark} onChange={setMark}>
          <Group mt="xs">
            {scale(1, 5).map((one) => (
              <Radio key={one} size="md" value={one} label={one} />
            ))}
          </Group>
        </Radio.Group>
        <NativeSelect
          label={words.recommend}
          data={['', ...scale(0, 10)]}
          value={recommend}
          onChange={(event) => {
            setRecommend(event.currentTarget.value);
          }}
        />
        <Textarea
          label={words.comment}
          value={text}
          onChange={(event) => {
            setText(event.currentTarget.value);
          }}
        />
        <Button
          disabled={mark === '' || rating.isPending}
          onClick={() => {
            rating.mutate();
          }}
        >
          {t.common.save}
        </Button>
      </Stack>
    </Dialog>
  );
}
