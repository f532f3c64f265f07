const shieldMs = 600;
const shieldSizePx = 72;

let lastTap: MouseEvent | undefined;
document.addEventListener('click', (click) => (lastTap = click.detail > 0 ? click : undefined), { capture: true });

/**
 * Briefly covers the spot that has just been tapped. Saving an action changes the screen, so the second half of a double tap would hit
 * whatever has moved under the finger.
 */
export function shieldLastTap(): void {
  if (lastTap === undefined || performance.now() - lastTap.timeStamp > shieldMs) return;
  const shield = document.body.appendChild(document.createElement('div'));
  Object.assign(shield.style, {
    position: 'fixed',
    zIndex: 1000,
    left: `${lastTap.clientX - shieldSizePx / 2}px`,
    top: `${lastTap.clientY - shieldSizePx / 2}px`,
    right: 0,
    maxWidth: `${shieldSizePx}px`,
    height: `${shieldSizePx}px`,
  });
  setTimeout(() => shield.remove(), shieldMs);
}
