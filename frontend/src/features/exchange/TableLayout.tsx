import { Button, Select, TextInput } from '@mantine/core';
import { useEffect, useState } from 'react';
import type { ImportTable } from '@/bridge/api.gen';
import type { ImportCorrections } from '@/bridge/types';
import { fieldLabel } from '@/lib/i18n';
import { useLanguage, useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { useImportedKinds } from '@/records/kinds';
import classes from './exchange.module.css';
import { KindQuestion } from './KindQuestion';

/** In a list of fields: the column that holds the number of the other tool. */
const numberColumn = '#number';
/** In a list of fields or choices: nothing. */
const nothing = '#nothing';
/** A column that says whether a line is an incident, a request or what is behind these. */
const ticketKind = 'ticket_kind';
const kindsOfTicket = ['incident', 'request', 'problem', 'change'];

interface Props {
  table: ImportTable;
  /** has the file checked again with what was changed */
  correct: (corrections: ImportCorrections) => void;
  /** hears whether something is changed that the last check did not know */
  onTouched?: (touched: boolean) => void;
}

/** How a table is understood: its questions, its columns and its words, each to correct. */
export function TableLayout({ table, correct, onTouched }: Props) {
  const t = useText();
  const language = useLanguage();
  const kinds = useImportedKinds();
  const [columns, setColumns] = useState<Record<string, string>>({});
  const [words, setWords] = useState<Record<string, Record<string, string>>>({});
  const [answers, setAnswers] = useState<Record<string, string>>({});
  const unanswered = table.questions.some((one) => (one.answer ?? '') === '' && answers[one.about] === undefined);
  const changed = [columns, words, answers].some((one) => Object.keys(one).length > 0);
  useEffect(() => {
    onTouched?.(changed);
  }, [changed, onTouched]);
  const check = () => {
    const key = Object.entries(columns).find(([, field]) => field === numberColumn)?.[0];
    const freed = table.key !== undefined && columns[table.key] !== undefined;
    const fields = Object.fromEntries(
      Object.entries(columns).map(([column, field]) => [
        column,
        field === numberColumn || field === nothing ? '' : field,
      ]),
    );
    correct({ columns: fields, words, answers, ...(key !== undefined ? { key } : freed ? { key: '' } : {}) });
  };
  const kindQuestion = table.questions.find((one) => one.about === 'kind');
  if (kindQuestion !== undefined)
    return (
      <section aria-label={t.exchange.layout} className={classes.plan}>
        <KindQuestion
          table={table}
          likely={kindQuestion.choices.map((one) => one.key)}
          choose={(kind) => {
            correct({ kind });
          }}
        />
      </section>
    );
  return (
    <section aria-label={t.exchange.layout} className={classes.plan}>
      <Questions
        table={table}
        answers={answers}
        answer={(about, key) => {
          setAnswers({ ...answers, [about]: key });
        }}
      />
      {table.columns.length > 0 && table.fields.length > 0 && (
        <>
          <Select
            label={t.exchange.kind}
            data={kinds.map((one) => ({ value: one.kind, label: one.many[language] }))}
            value={table.kind}
            allowDeselect={false}
            maw={240}
            onChange={(kind) => {
              if (kind !== null && kind !== table.kind) correct({ kind });
            }}
          />
          <Columns
            table={table}
            chosen={columns}
            choose={(column, field) => {
              setColumns({ ...columns, [column]: field });
            }}
          />
        </>
      )}
      <Words
        table={table}
        chosen={words}
        choose={(field, word, key) => {
          setWords({ ...words, [field]: { ...words[field], [word]: key } });
        }}
      />
      <div className={classes.line}>
        <Button variant={changed ? 'filled' : 'default'} onClick={check} disabled={!changed || unanswered}>
          {t.exchange.checkAgain}
        </Button>
        {changed && <span className="muted">{t.exchange.layoutChanged}</span>}
      </div>
    </section>
  );
}

function Questions({
  table,
  answers,
  answer,
}: {
  table: ImportTable;
  answers: Record<string, string>;
  answer: (about: string, key: string) => void;
}) {
  const t = useText();
  return table.questions.map((one) => {
    const asked = t.exchange.questions[one.about];
    const value = answers[one.about] ?? one.answer ?? null;
    if (one.choices.length === 0)
      return (
        <TextInput
          key={one.about}
          label={asked}
          value={value ?? ''}
          maw={320}
          onChange={(event) => {
            answer(one.about, event.currentTarget.value);
          }}
        />
      );
    return (
      <Select
        key={one.about}
        label={asked}
        placeholder={t.exchange.choose}
        required={(one.answer ?? '') === ''}
        value={value}
        allowDeselect={false}
        maw={520}
        data={one.choices.map((choice) => ({
          value: choice.key,
          label: [(t.exchange.answers as Record<string, string>)[choice.key] ?? choice.key, choice.sample]
            .filter((part) => part !== '')
            .join(': '),
        }))}
        onChange={(key) => {
          if (key !== null) answer(one.about, key);
        }}
      />
    );
  });
}

function Columns({
  table,
  chosen,
  choose,
}: {
  table: ImportTable;
  chosen: Record<string, string>;
  choose: (column: string, field: string) => void;
}) {
  const t = useText();
  const names = [...new Set(table.columns.map((one) => one.name))].filter((name) => name !== '');
  const data = [
    { value: nothing, label: t.exchange.leftOut },
    { value: numberColumn, label: t.exchange.formerNumber },
    ...table.fields.map((field) => ({
      value: field.key,
      label: (t.exchange.beside as Record<string, string>)[field.key] ?? fieldLabel(t, field.key, field.label),
    })),
  ];
  return (
    <div className={classes.layoutRows}>
      <table>
        <caption>{t.exchange.columnsTitle}</caption>
        <thead>
          <tr>
            <th scope="col">{t.exchange.column}</th>
            <th scope="col">{t.exchange.goesInto}</th>
            <th scope="col">{t.exchange.someValues}</th>
          </tr>
        </thead>
        <tbody>
          {names.map((name) => {
            const column = table.columns.find((one) => one.name === name);
            const now = column?.field ?? (name === table.key ? numberColumn : nothing);
            return (
              <tr key={name}>
                <th scope="row">{name}</th>
                <td>
                  <Select
                    size="xs"
                    aria-label={`${name}: ${t.exchange.goesInto}`}
                    data={data}
                    value={chosen[name] ?? now}
                    allowDeselect={false}
                    searchable
                    onChange={(field) => {
                      if (field !== null) choose(name, field);
                    }}
                  />
                  {column?.due === true && <span className="muted">{t.exchange.reckoned}</span>}
                </td>
                <td className="muted">
                  {table.columns
                    .filter((one) => one.name === name)
                    .flatMap((one) => one.samples)
                    .slice(0, 3)
                    .join(' · ')}
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}

function Words({
  table,
  chosen,
  choose,
}: {
  table: ImportTable;
  chosen: Record<string, Record<string, string>>;
  choose: (field: string, word: string, key: string) => void;
}) {
  const t = useText();
  const language = useLanguage();
  const meta = useMeta();
  const kinds = useImportedKinds();
  const fields = meta?.kinds.find((one) => one.name === table.kind)?.fields ?? [];
  const choicesOf = (field: string) =>
    field === ticketKind
      ? kinds
          .filter((one) => kindsOfTicket.includes(one.kind))
          .map((one) => ({ value: one.kind, label: one.one[language] }))
      : (fields.find((known) => known.name === field)?.choices ?? []).map((choice) => ({
          value: choice.key,
          label: choice.label,
        }));
  const withoutCounterpart = (word: ImportTable['words'][number]) => {
    if (word.field === ticketKind) return kinds.find((one) => one.kind === table.kind)?.one[language];
    return word.kept === true ? t.exchange.newCategory : t.exchange.noCounterpart;
  };
  if (table.words.length === 0) return null;
  return (
    <div className={classes.layoutRows}>
      <table>
        <caption>{t.exchange.wordsTitle}</caption>
        <thead>
          <tr>
            <th scope="col">{t.exchange.word}</th>
            <th scope="col">{t.exchange.becomes}</th>
            <th scope="col">{t.exchange.lines}</th>
          </tr>
        </thead>
        <tbody>
          {table.words.map((one) => {
            const field = fields.find((known) => known.name === one.field);
            const now = one.known ? (one.key ?? '') : null;
            return (
              <tr key={`${one.field}/${one.word}`}>
                <th scope="row">
                  <span className="muted">
                    {one.field === ticketKind
                      ? t.exchange.beside.ticket_kind
                      : fieldLabel(t, one.field, field?.label ?? one.field)}
                  </span>{' '}
                  {one.word}
                </th>
                <td>
                  <Select
                    size="xs"
                    aria-label={`${one.word}: ${t.exchange.becomes}`}
                    placeholder={withoutCounterpart(one)}
                    allowDeselect={false}
                    data={[
                      ...(one.field === ticketKind ? [] : [{ value: nothing, label: t.exchange.leftOut }]),
                      ...choicesOf(one.field),
                    ]}
                    value={orNothing(chosen[one.field]?.[one.word] ?? now)}
                    onChange={(key) => {
                      if (key !== null) choose(one.field, one.word, key === nothing ? '' : key);
                    }}
                  />
                </td>
                <td className="num">{one.count}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}

const orNothing = (key: string | null) => (key === '' ? nothing : key);
