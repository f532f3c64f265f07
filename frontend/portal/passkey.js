// Runs the WebAuthn ceremonies of the sign-in pages for agents. The server sends and expects binary values in base64url.

const decode = (text) => Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (c) => c.charCodeAt(0));

const encode = (buffer) =>
  btoa(String.fromCharCode(...new Uint8Array(buffer)))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');

/** An error whose message comes from the server and is meant for the visitor. */
class Refusal extends Error {}

/** Posts JSON and returns the response's JSON. */
async function post(address, body) {
  const headers = { 'Content-Type': 'application/json' };
  const response = await fetch(address, { method: 'POST', headers, body: JSON.stringify(body) });
  const answer = await response.json();
  if (!response.ok) throw new Refusal(answer.detail);
  return answer;
}

/** Creates or uses a passkey, as the form's `data-passkey` says, and opens the page that the server then names. */
async function runCeremony(form) {
  const address = new URL(form.action);
  const { publicKey } = await post(`${address.pathname}/options`, {});
  publicKey.challenge = decode(publicKey.challenge);
  if (publicKey.user) publicKey.user.id = decode(publicKey.user.id);
  for (const known of publicKey.excludeCredentials ?? []) known.id = decode(known.id);
  const credential = await navigator.credentials[form.dataset.passkey]({ publicKey });
  const response = {};
  for (const part of ['clientDataJSON', 'attestationObject', 'authenticatorData', 'signature', 'userHandle'])
    if (credential.response[part]) response[part] = encode(credential.response[part]);
  for (const [name, value] of new FormData(form)) address.searchParams.set(name, value);
  const { id, type, rawId } = credential;
  location.assign((await post(address, { id, type, rawId: encode(rawId), response })).next);
}

for (const form of document.querySelectorAll('form[data-passkey]'))
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    const message = document.getElementById('error');
    message.hidden = true;
    runCeremony(form).catch((error) => {
      message.textContent = error instanceof Refusal ? error.message : message.dataset.cancelled;
      message.hidden = false;
    });
  });

if (document.querySelector('[data-close]')) window.close();
