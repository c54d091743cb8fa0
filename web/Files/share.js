// Hands a text to the phone's own menu for sharing, or copies it. Without this script, a fold shows the text to copy.

/**
 * Resolves to false if the browser cannot share.
 * @param {string} text
 */
async function openShareMenu(text) {
  try {
    await navigator.share({ text });
    return true;
  } catch (error) {
    return /** @type {Error} */ (error).name === 'AbortError'; // the person closed the menu again
  }
}

/**
 * Shows the text instead where scripts have no clipboard, as on pages without TLS.
 * @param {HTMLElement} sharing
 * @param {HTMLTextAreaElement} field
 */
async function copyText(sharing, field) {
  const status = /** @type {HTMLElement} */ (sharing.querySelector('[data-copied]'));
  try {
    await navigator.clipboard.writeText(field.value);
    status.textContent = status.dataset.copied ?? '';
  } catch {
    Object.assign(/** @type {HTMLElement} */ (sharing.querySelector('details')), { hidden: false, open: true });
    field.select();
  }
}

/** @param {HTMLElement} sharing */
function addButtons(sharing) {
  const field = /** @type {HTMLTextAreaElement} */ (sharing.querySelector('textarea'));
  sharing.querySelector('[data-print]')?.addEventListener('click', () => window.print());
  sharing.querySelector('[data-share-text]')?.addEventListener('click', async () => {
    if (!(await openShareMenu(field.value))) await copyText(sharing, field);
  });
  sharing.querySelector('[hidden]')?.removeAttribute('hidden');
  sharing.querySelector('details')?.setAttribute('hidden', '');
}

document.querySelectorAll('.sharing').forEach((it) => addButtons(/** @type {HTMLElement} */ (it)));

export {};
