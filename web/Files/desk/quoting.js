// Quotes a section in comments on it.

/**
 * Inserts the text selected on the page as a quotation at the beginning of a comment.
 * @param {HTMLTextAreaElement} comment
 */
function quoteMarked(comment) {
  let marked = '';
  document.addEventListener('selectionchange', () => {
    const selection = document.getSelection();
    if (selection?.anchorNode?.parentElement?.closest('.letter')) marked = selection.toString().trim();
  });
  comment.addEventListener('focus', () => {
    if (marked && comment.value === '') comment.value = `> ${marked.replace(/\n+/g, '\n> ')}\n\n`;
    marked = '';
  });
}

enhance('textarea[data-quotes]', quoteMarked);
