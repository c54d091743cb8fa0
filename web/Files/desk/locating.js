// Opens the editor of a joint text at the paragraph that its link names.

/** @param {HTMLTextAreaElement} field */
function openAtParagraph(field) {
  const [, part, offset] = location.hash.match(/^#ved-(\d+)-(\d+)$/) ?? [];
  if (!part) return;
  if (!field.hidden) {
    field.setSelectionRange(Number(offset), Number(offset));
    field.focus();
    return;
  }
  const editor = /** @type {HTMLElement | null | undefined} */ (field.form?.querySelector('.written'));
  const paragraph = editor?.querySelector(`[data-part="${part}"]`);
  if (!editor || !paragraph) return;
  editor.focus({ preventScroll: true });
  getSelection()?.collapse(paragraph, 0);
  window.scrollBy(0, paragraph.getBoundingClientRect().top - window.innerHeight / 4);
}

// The editor is set up by then.
document.addEventListener('DOMContentLoaded', () => enhance('textarea[data-editor]', openAtParagraph));
