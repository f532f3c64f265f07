// Opens what lock.go has shut, with nothing but what every browser has.
const form = document.querySelector('form');
const part = (name) => Uint8Array.from(atob(form.dataset[name]), (letter) => letter.charCodeAt(0));
const curve = { name: 'ECDH', namedCurve: 'P-256' };
const { subtle } = crypto;

async function decrypt(secret, name) {
  const sealed = part(name);
  const key = await subtle.importKey('raw', secret, 'AES-GCM', false, ['decrypt']);
  return subtle.decrypt({ name: 'AES-GCM', iv: sealed.subarray(0, 12) }, key, sealed.subarray(12));
}

async function secretBy(passphrase) {
  const typed = await subtle.importKey('raw', new TextEncoder().encode(passphrase), 'PBKDF2', false, ['deriveBits']);
  const stretching = { name: 'PBKDF2', hash: 'SHA-256', salt: part('salt'), iterations: Number(form.dataset.rounds) };
  const stretched = await subtle.deriveBits(stretching, typed, 256);
  const own = await subtle.importKey('pkcs8', await decrypt(stretched, 'key'), curve, false, ['deriveBits']);
  const sender = await subtle.importKey('raw', part('sender'), curve, false, []);
  return subtle.digest('SHA-256', await subtle.deriveBits({ name: 'ECDH', public: sender }, own, 256));
}

form.addEventListener('submit', async (event) => {
  event.preventDefault();
  try {
    const secret = await secretBy(form.elements.passphrase.value.trim().normalize('NFC'));
    const link = document.querySelector('a[download]');
    link.href = URL.createObjectURL(new Blob([await decrypt(secret, 'pdf')], { type: 'application/pdf' }));
    form.outerHTML = new TextDecoder().decode(await decrypt(secret, 'page'));
    link.hidden = false;
  } catch {
    document.querySelector('[role=alert]').hidden = false;
  }
});
