// @ts-check
// Runs the WebAuthn ceremonies of the sign-in pages for agents. The server sends and expects the standard's JSON forms.

/** @typedef {PublicKeyCredentialCreationOptionsJSON & PublicKeyCredentialRequestOptionsJSON} Options */
/** @typedef {{ publicKey: Options, next: string, detail: string }} Answer Each response has one of these members. */

/** An error whose message comes from the server and is meant for the visitor. */
class Refusal extends Error {}

/**
 * Posts JSON and returns the response's JSON.
 * @param {string} address
 * @param {object} body
 * @returns {Promise<Answer>}
 */
async function post(address, body) {
  const headers = { 'Content-Type': 'application/json' };
  const response = await fetch(address, { method: 'POST', headers, body: JSON.stringify(body) });
  /** @type {unknown} */
  const json = await response.json();
  const answer = /** @type {Answer} */ (json);
  if (!response.ok) throw new Refusal(answer.detail);
  return answer;
}

/**
 * Creates or uses a passkey, as the form's `data-passkey` says, and opens the page that the server then names.
 * @param {HTMLFormElement} form
 */
async function runCeremony(form) {
  const address = new URL(form.action);
  const { publicKey } = await post(`${address.pathname}/options`, {});
  const credential = await (form.dataset['passkey'] === 'create'
    ? navigator.credentials.create({ publicKey: PublicKeyCredential.parseCreationOptionsFromJSON(publicKey) })
    : navigator.credentials.get({ publicKey: PublicKeyCredential.parseRequestOptionsFromJSON(publicKey) }));
  if (!credential) throw new Error('no credential');
  for (const [name, value] of new FormData(form)) if (typeof value === 'string') address.searchParams.set(name, value);
  location.assign((await post(address.href, credential)).next);
}

for (const form of document.querySelectorAll('form')) {
  const message = document.getElementById('error');
  if (!form.dataset['passkey'] || !message) continue;
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    message.hidden = true;
    runCeremony(form).catch((/** @type {unknown} */ error) => {
      message.textContent = error instanceof Refusal ? error.message : (message.dataset['cancelled'] ?? '');
      message.hidden = false;
    });
  });
}

if (document.querySelector('[data-close]')) window.close();
