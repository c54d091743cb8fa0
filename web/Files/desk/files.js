// Helps with files that are chosen and not sent yet.

/**
 * Says at once that a file is too large. Without this, people would wait for the upload first.
 * @param {HTMLInputElement} input
 */
function checkSize(input) {
  const trouble = newTrouble();
  input.addEventListener('change', () => {
    trouble.remove();
    const large = [...(input.files ?? [])].find((it) => it.size > Number(input.dataset.largest));
    if (!large) return;
    input.value = '';
    trouble.textContent = (input.dataset.tooLarge ?? '').replace('…', large.name);
    input.closest('label')?.after(trouble);
  });
}

/**
 * Marks an input while it has no file, so that the style sheet can show its label alone.
 * @param {HTMLInputElement} input
 */
function markWhileEmpty(input) {
  const mark = () => input.classList.toggle('no-file', !input.value);
  input.addEventListener('change', mark);
  window.addEventListener('pageshow', mark);
  mark();
}

enhance('input[data-largest]', checkSize);
enhance('.attachments input[multiple]', markWhileEmpty);

// The files are not kept with unsaved text, but their names are, so that the form can ask for them again.
document.addEventListener('change', (event) => {
  const { form, files } = /** @type {HTMLInputElement} */ (event.target);
  const names = /** @type {HTMLInputElement | null} */ (form?.elements.namedItem('valgte-filer'));
  if (form && files && names) names.value = [...new FormData(form).values()].flatMap((it) => (it instanceof File && it.name) || []).join(', ');
});
