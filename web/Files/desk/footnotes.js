// Footnotes in the editor of a joint text. A note stands inside its sentence, and is changed like other words.

/** Invisible. It gives the cursor a place before a note's first word, and after the note. The server removes it. */
const cursorStop = '\uFEFF';

function footnoteAtCursor() {
  const node = selected().anchorNode;
  return (node instanceof Element ? node : node?.parentElement)?.closest('[data-footnote]');
}

/** Moves the cursor behind the note that it is in; false if it is in none. */
function leaveFootnote() {
  const note = footnoteAtCursor();
  if (!note) return false;
  if (!note.nextSibling?.nodeValue?.startsWith(cursorStop)) note.after(cursorStop);
  selected().collapse(note.nextSibling, 1);
  return true;
}

/** Puts a stop behind a cursor at the edge of a note. Browsers would insert HTML on the other side of that edge. */
function guardFootnoteEdge() {
  const { endContainer: node, endOffset } = selected().getRangeAt(0);
  if (!(node instanceof Text) || endOffset < node.length) return;
  if (footnoteAtCursor() || node.nextElementSibling?.matches('[data-footnote]')) node.appendData(cursorStop);
}

/**
 * Keeps the cursor before a note when all words before the note are deleted. Their replacement would go into the note.
 * @param {HTMLElement} text
 */
function keepCursorBeforeFootnotes(text) {
  let wasInWords = false;
  text.addEventListener('beforeinput', () => {
    // The stop itself can be deleted, or its paragraph could not be joined to the previous one.
    wasInWords = !footnoteAtCursor() && selected().anchorNode?.nodeValue !== cursorStop;
  });
  text.addEventListener('input', () => {
    const note = footnoteAtCursor();
    if (!wasInWords || !note || selected().anchorOffset > 0 || note.previousSibling?.textContent) return;
    note.before(cursorStop);
    selected().collapse(note.previousSibling, 1);
  });
}

/**
 * Asks for the words of a note, and inserts it at the cursor or after the selected words.
 * @param {HTMLElement} text
 * @param {string} question
 */
function addFootnote(text, question) {
  const { endContainer, endOffset } = selected().getRangeAt(0);
  const words = prompt(question)?.trim();
  if (!words) return;
  text.focus();
  selected().collapse(endContainer, endOffset);
  insert(make('small', { textContent: cursorStop + words }, { 'data-footnote': '' }).outerHTML + cursorStop);
}
