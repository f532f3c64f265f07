import { useText } from '@/state/language';
import { MultiSelect, Select } from '@/ui/inputs/Select';
import { getMapping, getMappings, getStrings, type Mapping, withValue } from '../formValue';
import { RemoveButton } from '../PresetFields';
import classes from './builder.module.css';
import { keyOf, labelOf, type PartProps, typeOf, wildcard, withMapping, yes } from './formEdits';
import { including, optionOf } from './options';

interface ConditionsProps extends PartProps {
  title: string;
  /** The questions on which the item can depend. */
  questions: readonly Mapping[];
}

/** Edits the answers under which a question is asked, an approver group is asked or a task is created. All conditions must hold. */
export function Conditions({ title, questions, value, change }: ConditionsProps) {
  const t = useText();
  const texts = t.formBuilder;
  const when = getMapping(value, 'when');
  const unused = questions.filter((question) => !(keyOf(question) in when));
  const set = (key: string, answers: readonly string[]) => {
    change((current) => withMapping(current, 'when', withValue(getMapping(current, 'when'), key, answers)));
  };
  const find = (key: string) => questions.find((question) => keyOf(question) === key) ?? { label: key };
  const answersTo = (question: Mapping) => [
    ...getMappings(question, 'choices').map(optionOf),
    ...(typeOf(question) === 'flag' ? [{ value: yes, label: t.common.yes }] : []),
    { value: wildcard, label: texts.anyAnswer },
  ];
  if (questions.length === 0 && Object.keys(when).length === 0) return null;
  return (
    <fieldset className={classes.group}>
      <legend>{title}</legend>
      {Object.keys(when).map((key) => {
        const question = labelOf(find(key));
        return (
          <div key={key} className={classes.condition}>
            <span>{question}</span>
            <MultiSelect
              size="xs"
              aria-label={texts.answersTo({ question })}
              value={getStrings(when, key)}
              data={including(answersTo(find(key)), getStrings(when, key))}
              onChange={(answers) => {
                // A particular answer replaces "any answer", which would make it pointless, and the other way round.
                set(key, answers.at(-1) === wildcard ? [wildcard] : answers.filter((answer) => answer !== wildcard));
              }}
            />
            <RemoveButton
              itemName={texts.conditionOn({ question })}
              onClick={() => {
                set(key, []);
              }}
            />
          </div>
        );
      })}
      {unused.length > 0 && (
        <Select
          size="xs"
          className={classes.narrow}
          aria-label={texts.addCondition}
          placeholder={texts.addCondition}
          value={null}
          data={including(unused.map(optionOf))}
          onChange={(key) => {
            set(key, [typeOf(find(key)) === 'flag' ? yes : wildcard]);
          }}
        />
      )}
    </fieldset>
  );
}
