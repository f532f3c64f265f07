import { expect, it } from 'vitest';
import { getMapping, getMappings, getStrings, moveItem } from '../formValue';
import { misplaced, newItem, withoutChoice, withoutQuestion, withoutTask, withQuestionType } from './formEdits';
import { previewOf } from './preview';

const strong = { model: ['strong'] };
const form = {
  label: 'Laptop',
  title: '{model} for {caller}',
  currency: 'EUR',
  questions: [
    {
      key: 'model',
      label: 'Model',
      type: 'choice',
      choices: [
        { key: 'standard', label: 'Standard', price: '900' },
        { key: 'strong', label: 'Workstation', price: 950, monthly: '4.50' },
      ],
    },
    { key: 'screens', label: 'Monitors', type: 'number', max: 2, price: '180', when: strong },
  ],
  approval: {
    groups: [
      { label: 'Finance', role: 'finance', over: '1000' },
      { label: 'Engineering', team: 'CAD', when: strong },
    ],
  },
  tasks: [
    { key: 'order', label: 'Order {model}' },
    { key: 'cad', label: 'Install CAD', after: ['order'], when: strong },
    { key: 'deliver', label: 'Deliver', after: ['cad'] },
  ],
};
const preview = (answers: Record<string, string>) => previewOf(form, answers, { requester: 'Eva', yes: 'Yes' });

it('previews an unanswered form with a pending price and placeholders', () => {
  expect(preview({})).toMatchObject({
    state: { asked: ['model'], costPending: true, approvers: [] },
    title: '[Model] for Eva',
  });
});

it('ignores the answer to a hidden question', () => {
  expect(preview({ model: 'standard', screens: '2' })).toMatchObject({
    state: { asked: ['model'], cost: { once: 90_000, monthly: 0 }, approvers: [] },
    tasks: ['Order Standard', 'Deliver'],
  });
});

it('multiplies unit prices, and counts twelve monthly payments towards an approval threshold', () => {
  expect(preview({ model: 'strong', screens: '2' }).state.cost).toEqual({
    once: 131_000,
    monthly: 450,
    currency: 'EUR',
  });
  expect(preview({ model: 'strong', screens: '3' }).state).toMatchObject({
    wrong: { screens: 'out_of_bounds' },
    cost: { once: 95_000 },
    approvers: ['Finance', 'Engineering'],
  });
});

it('removes a question together with everything that refers to it', () => {
  const rest = withoutQuestion(form, 'model');
  expect(JSON.stringify(rest)).not.toMatch(/model|when/);
  expect(rest).toMatchObject({ title: 'for {caller}', questions: [{ key: 'screens' }] });
  expect(withoutQuestion({ ...form, title: '{model}' }, 'model')['title']).toBe('Laptop');
});

it('removes a choice from the conditions that accept it, and leaves the others', () => {
  expect(JSON.stringify(withoutChoice(form, 'model', 'strong'))).not.toMatch(/strong|when/);
  expect(withoutChoice(form, 'model', 'standard')['tasks']).toEqual(form.tasks);
});

it('drops the settings of the former type, and lets conditions accept any answer', () => {
  expect(withQuestionType(form, 'model', 'text')['questions']).toEqual([
    { key: 'model', label: 'Model', type: 'text' },
    { ...form.questions[1], when: { model: ['*'] } },
  ]);
});

it('passes the prerequisites of a removed task on', () => {
  const tasks = getMappings(withoutTask(form, 'cad'), 'tasks');
  expect(tasks.map((task) => getStrings(task, 'after'))).toEqual([[], ['order']]);
});

it('finds a question that was moved above the one that its condition names', () => {
  const check = (questions: typeof form.questions) =>
    misplaced(questions, (question) => Object.keys(getMapping(question, 'when')));
  expect(check(form.questions)).toBeUndefined();
  expect(check(moveItem(form.questions, 1, 0))).toMatchObject({ item: { key: 'screens' }, needs: { key: 'model' } });
});

it('never gives a question the key of the requester or of another question', () => {
  expect(['Caller', 'Model'].map((label) => newItem(label, form.questions)['key'])).toEqual(['caller_2', 'model_2']);
});
