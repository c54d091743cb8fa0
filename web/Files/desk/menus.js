// Escape closes an open menu of the shell.

enhance('details[name=menu]', (/** @type {HTMLDetailsElement} */ menu) => {
  // Safari gives a clicked summary no focus, so the key can arrive anywhere.
  document.addEventListener('keydown', ({ key }) => {
    if (key !== 'Escape' || !menu.open) return;
    if (menu.contains(document.activeElement)) menu.querySelector('summary')?.focus();
    menu.open = false;
  });
});
