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

enhance('input[data-largest]', checkSize);

// The files are not kept with unsaved text, but their names are, so that the form can ask for them again.
document.addEventListener('change', (event) => {
  const { form, files } = /** @type {HTMLInputElement} */ (event.target);
  const names = /** @type {HTMLInputElement | null} */ (form?.elements.namedItem('valgte-filer'));
  if (form && files && names) names.value = [...new FormData(form).values()].flatMap((it) => (it instanceof File && it.name) || []).join(', ');
});
