// @ts-check
// The pages work without this. It keeps what is typed until it has arrived, and has an order follow its answers.

const sending = 'sending';

/** @param {HTMLFormElement} form */
function keepDraft(form) {
  const key = `${document.body.dataset['owner'] ?? ''} ${location.pathname}`;
  const kept = new URLSearchParams(localStorage.getItem(key) ?? '');
  for (const [name, value] of kept) {
    const field = /** @type {HTMLInputElement | null} */ (form.elements.namedItem(name));
    if (field?.type === 'checkbox') field.checked = true;
    else if (field?.value === '' && field.type !== 'hidden') field.value = value;
  }
  form.addEventListener('input', () => {
    localStorage.setItem(key, typedIn(form).toString());
  });
  form.addEventListener('submit', () => {
    sessionStorage.setItem(sending, key);
  });
}

/** @param {HTMLFormElement} form */
function typedIn(form) {
  const typed = new URLSearchParams();
  for (const [name, value] of new FormData(form)) if (typeof value === 'string') typed.set(name, value);
  return typed;
}

/** @param {HTMLFormElement} form */
async function follow(form) {
  const body = typedIn(form);
  const answer = await fetch(location.pathname, { method: 'POST', body });
  const page = new DOMParser().parseFromString(await answer.text(), 'text/html');
  const [sum, newSum] = [document, page].map((one) => one.getElementById('sum'));
  if (!sum || !newSum) return;
  if (body.toString() !== typedIn(form).toString()) return follow(form);
  for (const question of page.querySelectorAll('.question')) {
    document.getElementById(question.id)?.toggleAttribute('hidden', question.hasAttribute('hidden'));
  }
  if (!sum.isEqualNode(newSum)) sum.replaceChildren(...newSum.childNodes);
}

if (document.getElementById('sent') !== null) localStorage.removeItem(sessionStorage.getItem(sending) ?? '');
sessionStorage.removeItem(sending);

for (const form of document.forms) {
  if (form.hasAttribute('data-draft')) keepDraft(form);
  if (form.action.endsWith('/sign-out'))
    form.addEventListener('submit', () => {
      localStorage.clear();
    });
  if (form.id === 'order') {
    form.addEventListener('change', () => void follow(form));
    void follow(form);
  }
}
