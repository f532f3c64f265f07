/**
 * Makes Alt+Left and Alt+Right go back and forward, which WebKitGTK leaves to the application. It reports the mouse's back and forward
 * buttons both as button 0, so the page cannot bind those. Returns a function that unbinds the keys.
 */
export function bindHistoryKeys(): () => void {
  window.addEventListener('keydown', onKeyDown);
  return () => {
    window.removeEventListener('keydown', onKeyDown);
  };
}

function onKeyDown(event: KeyboardEvent): void {
  const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  if (step === undefined || !event.altKey || event.ctrlKey || event.metaKey || event.shiftKey || event.defaultPrevented)
    return;
  event.preventDefault();
  history.go(step);
}
