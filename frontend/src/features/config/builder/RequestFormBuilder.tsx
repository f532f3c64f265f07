import { useText } from '@/state/language';
import { Select } from '@/ui/inputs/Select';
import shared from '../editors.module.css';
import { getMapping, getMappings, getString, getStrings, type UpdateValue, withValue } from '../formValue';
import { useFileValue } from '../useFileValue';
import { Approvers } from './Approvers';
import classes from './builder.module.css';
import { keyOf, type PartProps, withMapping } from './formEdits';
import { FormPreview } from './FormPreview';
import { TextSetting, TextWithAnswers } from './inputs';
import { including, optionOf } from './options';
import { Questions } from './Questions';
import { Services } from './Services';
import { Tasks } from './Tasks';

/** Edits a request form beside its live preview. */
export function RequestFormBuilder(form: PartProps) {
  const t = useText();
  return (
    <div className={classes.builder}>
      <div className={classes.parts}>
        <div className={shared.section}>
          <TextSetting {...form} name="label" label={t.formBuilder.name} required />
          <TextSetting {...form} name="description" label={t.formBuilder.description} />
          <Services {...form} />
        </div>
        <Questions {...form} />
        <RequestSettings {...form} />
        <Approvers {...form} />
        <Tasks {...form} />
      </div>
      <FormPreview form={form.value} />
    </div>
  );
}

/** Edits what the form sets on the request that it creates: the title, the category, and how prices are written in the description. */
function RequestSettings(form: PartProps) {
  const t = useText();
  const texts = t.formBuilder;
  const { value, change } = form;
  const categories = getMappings(useFileValue('categories.yaml', true), 'categories');
  const [category, subcategory] = [getString(value, 'category'), getString(value, 'subcategory')];
  const subcategories = getStrings(categories.find((one) => keyOf(one) === category) ?? {}, 'subcategories');
  const none = { value: '', label: t.common.none };
  const changeWords: UpdateValue = (next) => {
    change((current) => withMapping(current, 'price_words', next(getMapping(current, 'price_words'))));
  };
  const words = { value: getMapping(value, 'price_words'), change: changeWords };
  return (
    <section className={shared.section} aria-label={texts.request}>
      <h3 className={shared.title}>{texts.request}</h3>
      <TextWithAnswers
        {...form}
        name="title"
        label={texts.requestTitle}
        questions={getMappings(value, 'questions')}
        required
      />
      <div className={shared.pair}>
        <Select
          size="xs"
          label={t.tickets.category}
          value={category}
          data={including([none, ...categories.map(optionOf)], [category])}
          onChange={(next) => {
            change((current) => withValue(withValue(current, 'category', next), 'subcategory', ''));
          }}
        />
        <Select
          size="xs"
          label={texts.subcategory}
          value={subcategory}
          data={including([none], [...subcategories, subcategory])}
          onChange={(next) => {
            change((current) => withValue(current, 'subcategory', next));
          }}
        />
      </div>
      <div className={classes.three}>
        <TextSetting {...form} name="currency" label={texts.currency} />
        <TextSetting {...words} name="once" label={texts.onceWord} />
        <TextSetting {...words} name="monthly" label={texts.monthlyWord} />
      </div>
    </section>
  );
}
