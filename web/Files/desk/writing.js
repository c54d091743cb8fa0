// Writing: a text is edited as it will look. Whoever prefers the marks of Markdown gets the plain field.

/** Where the cursor is, and what is marked. */
const selected = () => /** @type {Selection} */ (getSelection());

/**
 * @param {string} command
 * @param {string} [value]
 */
const run = (command, value) => document.execCommand(command, false, value);

/**
 * Inserts HTML at the cursor. What is typed next is no part of a link at its end.
 * @param {string} html
 */
function insert(html) {
  guardFootnoteEdge();
  run('insertHTML', html);
  selected().collapseToEnd();
}

/**
 * Converts a text on the server; null without an answer.
 * @param {HTMLTextAreaElement} editor The field that the text is for.
 * @param {Record<string, string>} fields
 */
async function convert(editor, fields) {
  const desk = location.pathname.split('/').slice(0, 3).join('/');
  const body = new URLSearchParams(fields);
  if (editor.dataset.footnotes) body.set('fotnoter', 'ja');
  const uploadMilliseconds = Math.min(`${body}`.length / 2, 26_000); // many pages from Word, on a slow line
  const request = { method: 'POST', body, signal: abortAfter(4000 + Math.round(uploadMilliseconds)) };
  const answer = await fetch(`${desk}/innliming`, request).catch(() => null);
  const isText = answer?.ok && answer.headers.get('content-type')?.startsWith('text/plain');
  return isText ? answer.text().catch(() => null) : null;
}

/**
 * Copied HTML without the pictures that are embedded in it, or lie on this computer.
 * @param {string} html
 */
const withoutFiles = (html) => html.replace(/\ssrc="(data|file|blob):[^"]*"/gi, '');

/**
 * Turns the block at the cursor into a plain paragraph if it is empty. Pasted paragraphs would otherwise take its form.
 * @param {HTMLElement} text
 */
function resetEmptyBlock(text) {
  if (!text.textContent?.trim()) {
    // A deleted table leaves an empty line behind.
    run('selectAll');
    run('delete');
  }
  const block = [...text.children].find((it) => it.contains(selected().anchorNode)) ?? text;
  if (block.textContent?.trim()) return;
  for (const _ of block.querySelectorAll('li, blockquote > *')) run('outdent');
  run('formatBlock', 'p');
}

/**
 * Inserts what was copied in another program: at once as plain text, and with its headings, lists and links when the server has cleaned it.
 * @param {ClipboardEvent} event
 * @param {HTMLElement} into
 * @param {string} as `html` for a text as it looks.
 * @param {HTMLTextAreaElement} editor The field with the Markdown that the page was opened with.
 * @param {() => unknown} isAwaited Whether the form waits for this paste. The tap on its button has then moved the focus.
 * @returns {Promise<'cleaned' | 'plain' | 'note' | 'other'>} `plain` if a text had to stay as it was first inserted; `note` for one in a footnote.
 */
async function paste(event, into, as, editor, isAwaited) {
  const [html, copied] = ['text/html', 'text/plain'].map((it) => event.clipboardData?.getData(it) ?? '');
  const address = addressIn(copied);
  if (as && address && !selected().isCollapsed) {
    event.preventDefault();
    run('createLink', address);
  }
  const plain = copied.replace(/^\s*\n|\n\s*$/g, '');
  if (as && plain && !event.defaultPrevented && footnoteAtCursor()?.contains(selected().focusNode)) {
    // Paragraphs would split the note, and browsers put formatted words beside it.
    event.preventDefault();
    run('insertText', plain.replace(/\s+/g, ' '));
    return address ? 'other' : 'note';
  }
  const needsServer = html || (as ? plain.includes('\n') : /\n *\d+\)\s/.test(plain)); // Markdown shows "2)" as "2."
  if (address || !needsServer) return 'other';
  event.preventDefault();
  const field = into instanceof HTMLTextAreaElement ? into : null;
  const state = () => {
    if (field) return [document.activeElement, field.value, field.selectionStart, field.selectionEnd];
    if (!into.textContent) return [document.activeElement, into.innerHTML]; // the cursor settles by itself
    const { anchorNode, anchorOffset, focusNode, focusOffset } = selected();
    return [document.activeElement, into.innerHTML, anchorNode, anchorOffset, focusNode, focusOffset];
  };
  const replaces = field ? field.selectionStart < field.selectionEnd : !selected().isCollapsed;
  if (replaces) run('delete');
  const isWhole = !(field ? field.value : into.textContent)?.trim();
  const bringsOwnBlocks = (html && plain.includes('\n')) || (replaces && isWhole);
  if (!field && bringsOwnBlocks) resetEmptyBlock(into);
  const start = field ? field.selectionStart : lengthBefore(into);
  run('insertText', plain);
  const before = state();
  const end = field ? field.selectionEnd : lengthBefore(into);
  const fields = { som: as, erstatter: isWhole ? editor.defaultValue : '' };
  const clean = await convert(editor, html ? { ...fields, html: withoutFiles(html) } : { ...fields, tekst: plain, limt: 'ja' });
  // The plain text stays if somebody has typed or tapped meanwhile, because replacing it would move their cursor.
  const isUntouched = isAwaited() ? state()[1] === before[1] : state().every((it, index) => it === before[index]);
  if (!clean || !isUntouched) return plain ? 'plain' : 'other';
  into.focus();
  if (field) field.setSelectionRange(start, end);
  else if (plain) selected().setBaseAndExtent(...placeOf(into, start), ...placeOf(into, end, true));
  const [left, right] = [/^\s/, /\s$/].map((it) => (it.test(plain) ? (as ? '&nbsp;' : ' ') : ''));
  const spaced = clean.replace(/^(<[^>]+>)*/, `$&${left}`).replace(/(<\/\w+>)*$/, `${right}$&`);
  if (as) insert(spaced.replace(/^<p[^>]*>((?:(?!<\/p>)[^])*)<\/p>$/, '$1')); // a part of a sentence stays in its paragraph
  else run('insertText', spaced);
  return 'cleaned';
}

/**
 * How many characters stand before the cursor. Browsers split and join nodes while they insert, but do not change this number.
 * @param {Element} text
 */
function lengthBefore(text) {
  const range = selected().getRangeAt(0).cloneRange();
  range.setStart(text, 0);
  return `${range}`.length;
}

/**
 * The node and offset of a character: at the beginning of a paragraph, or with `isEnd` at the end of the one before.
 * @param {Element} text
 * @param {number} at
 * @param {boolean} [isEnd]
 * @returns {[Node, number]}
 */
function placeOf(text, at, isEnd) {
  const all = document.createTreeWalker(text, NodeFilter.SHOW_TEXT);
  let rest = at;
  for (let it = all.nextNode(); it; it = all.nextNode()) {
    const { length } = /** @type {Text} */ (it);
    if (rest < length || (isEnd && rest === length)) return [it, rest];
    rest -= length;
  }
  return [text, text.childNodes.length];
}

/**
 * The target of a link; empty for other text.
 * @param {string} text
 */
function addressIn(text) {
  const it = text.trim();
  if (/^(https?:\/\/|mailto:|tel:)\S+$/i.test(it)) return it;
  return /^www\.\S+$/i.test(it) ? `https://${it}` : /^[^\s@]+@[^\s@]+\.\w+$/.test(it) ? `mailto:${it}` : '';
}

/**
 * Shows a text as it will look in place of its field. The form then has the parts after editing beside the field: the numbers of unchanged ones, and the HTML
 * of the others.
 * @param {HTMLTextAreaElement} field
 */
function edit(field) {
  const phrases = (field.dataset.editor ?? '').split('|');
  const [bold, italic, heading, list, link, marks, looks, where, tools, on, off, failed, noPictures, noFiles, notCleaned, waits, notSaved] = phrases;
  const label = /** @type {HTMLLabelElement} */ (field.closest('label'));
  const text = /** @type {HTMLElement} */ (label.nextElementSibling);
  const bar = make('div', { className: 'toolbar' }, { role: 'toolbar', 'aria-label': tools });
  const below = make('div', { className: 'below' });
  const said = make('span', {}, { role: 'status' });
  /** @type {string[]} */
  let was = [];
  let isComposing = false;
  let unfinishedPastes = 0;
  /** What a paste has lost. It stops the form once, because the message may be out of view. */
  let loss = '';
  /**
   * The button that was pressed while a paste was being converted.
   * @type {HTMLElement | null}
   */
  let pressed = null;

  const begin = () => {
    was = [...text.children].map((it) => it.outerHTML);
    if (!was.length) text.innerHTML = '<p><br></p>';
  };
  const parts = () => {
    /** @type {Element[]} */
    const all = [];
    let isLoose = false;
    for (const it of text.childNodes) {
      const isBlock = it instanceof Element && getComputedStyle(it).display !== 'inline';
      if (isBlock) all.push(it);
      else {
        // After some commands, browsers leave text beside the paragraphs.
        if (!isLoose) all.push(make('p', {}));
        all[all.length - 1].append(it.cloneNode(true));
      }
      isLoose = !isBlock;
    }
    return JSON.stringify(all.map(({ outerHTML: it }) => (was.includes(it) ? was.indexOf(it) : it)));
  };
  /**
   * @param {string} words
   * @param {string} [how] `unseen` for what others see anyway.
   */
  const say = (words, how = '') => ([said.textContent, said.className] = [words, how]);
  /**
   * Keeps out a picture or another file. It would be gone when the text is saved.
   * @param {Event} event
   * @param {DataTransfer | null} brought
   */
  const refuse = (event, brought) => {
    if (!brought?.files.length || brought.getData('text/plain')) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    const arePictures = [...brought.files].every((it) => it.type.startsWith('image/'));
    say(arePictures ? noPictures : noFiles, 'done');
  };
  /**
   * Pastes, and says what was left out.
   * @param {ClipboardEvent} event
   * @param {HTMLElement} into
   */
  const pasteAndReport = async (event, into) => {
    const html = withoutFiles(event.clipboardData?.getData('text/html') ?? '');
    const hasSeveralLines = event.clipboardData?.getData('text/plain').trim().includes('\n');
    const result = await paste(event, into, into === text ? 'html' : '', field, () => pressed);
    const isPlain = result === 'plain' || result === 'note';
    if (result === 'cleaned' && hasSeveralLines) loss = '';
    if (result === 'plain' && (pressed || (html && hasSeveralLines))) loss = notCleaned;
    if (!html) return;
    const notes = [];
    if (isPlain) say(notCleaned, 'done'); // at once, because the server may not answer
    if (isPlain) notes.push(await convert(field, { html, som: 'merknader', uformatert: 'ja' }), notCleaned);
    if (result === 'cleaned') notes.push(await convert(field, { html, som: 'merknader' }));
    if (/<img\b/i.test(html)) notes.push((await convert(field, { html, som: 'bilder' })) ?? noPictures);
    const message = notes.filter(Boolean).join(' ');
    if (message) say(message, 'done');
    if (message && pressed) loss = message;
  };
  /** @param {string} words */
  const sayInView = (words) => {
    say(words, 'done');
    said.scrollIntoView({ block: 'center' });
  };
  /** Nothing is sent that the person has not seen, so a loss or a later change needs another tap. */
  const stopWaiting = () => {
    sayInView(`${notSaved} ${loss}`);
    pressed = null;
    loss = '';
  };
  const finishPaste = () => {
    unfinishedPastes -= 1;
    const button = pressed;
    if (unfinishedPastes || !button) return;
    pressed = null;
    say('');
    button.click();
  };
  const isChanged = () => !text.hidden && parts() !== JSON.stringify(was.map((_, i) => i));
  /** @param {boolean} asItLooks */
  const show = (asItLooks) => {
    run('defaultParagraphSeparator', 'p');
    [text.hidden, bar.hidden, field.hidden, toggle.textContent] = [!asItLooks, !asItLooks, asItLooks, asItLooks ? marks : looks];
  };
  /**
   * The element around the cursor.
   * @param {string} selector
   */
  const around = (selector) => {
    const node = selected().anchorNode;
    const it = (node instanceof Element ? node : node?.parentElement)?.closest(selector);
    return it && it !== text && text.contains(it) ? it : null;
  };
  /**
   * Runs a command on whole paragraphs. Chromium would move the cursor to their beginning.
   * @param {string} command
   * @param {string} [value]
   */
  const turn = (command, value) => {
    const isWithin = selected().isCollapsed && selected().anchorNode instanceof Text && selected().anchorOffset;
    const before = lengthBefore(text);
    run(command, value);
    if (isWithin) selected().collapse(...placeOf(text, before, true));
  };
  /**
   * @param {Element} to
   * @param {string} word
   * @param {() => void} act
   */
  const button = (to, word, act) => {
    const it = make('button', { type: 'button', className: 'quiet', textContent: word });
    it.addEventListener('mousedown', (event) => event.preventDefault()); // keeps the selection
    it.addEventListener('click', act);
    to.append(it);
    return it;
  };
  /** @type {[HTMLElement, () => boolean][]} */
  const states = [];
  const tell = () => states.forEach(([it, isOn]) => (it.ariaPressed = `${isOn()}`));
  /**
   * A button that turns something on and off.
   * @param {string} word
   * @param {string} key With Ctrl.
   * @param {() => boolean} isOn
   * @param {() => void} act
   */
  const tool = (word, key, isOn, act) => {
    const it = button(bar, word, () => {
      // What an on-screen keyboard has not finished would be lost, or written twice.
      if (isComposing) text.blur();
      text.focus();
      act();
      tell();
      say(`${word} ${isOn() ? on : off}`, 'unseen');
    });
    it.tabIndex = -1;
    if (key) it.setAttribute('aria-keyshortcuts', `Control+${key}`);
    states.push([it, isOn]);
  };
  const isHeading = () => !!around('h1, h2, h3, h4, h5, h6');
  tool(bold, 'B', () => !isHeading() && document.queryCommandState('bold'), () => isHeading() || run('bold'));
  tool(italic, 'I', () => document.queryCommandState('italic'), () => run('italic'));
  tool(heading, '', isHeading, () => {
    if (around('li')) turn('outdent');
    turn('formatBlock', isHeading() ? 'p' : 'h2');
  });
  tool(list, '', () => !!around('ul'), () => {
    if (isHeading()) turn('formatBlock', 'p');
    turn('insertUnorderedList');
  });
  tool(link, 'K', () => !!around('a'), () => {
    const old = around('a');
    let typed = old?.getAttribute('href') ?? '';
    let address = '';
    do {
      const answer = prompt(where, typed);
      if (answer === null) return;
      typed = answer.trim();
      address = addressIn(typed) || addressIn(/^[^\s:]+\.[^\s:]+$/.test(typed) ? `https://${typed}` : '');
    } while (typed && !address);
    text.focus();
    if (old) selected().selectAllChildren(old);
    run('unlink');
    if (address && selected().isCollapsed) insert(make('a', { href: address, textContent: typed }).outerHTML);
    else if (address) run('createLink', address);
  });
  if (field.dataset.footnotes) {
    const [footnote, question] = field.dataset.footnotes.split('|');
    tool(footnote, '', () => !!footnoteAtCursor(), () => leaveFootnote() || addFootnote(text, question));
    text.addEventListener('beforeinput', ({ inputType }) => inputType === 'insertParagraph' && leaveFootnote());
    keepCursorBeforeFootnotes(text);
  }
  // Few need the plain field, so a form may have a place for this button among its rare options.
  const toggle = button(field.form?.querySelector('[data-editor-options]') ?? below, marks, async () => {
    const isPlain = text.hidden;
    const now = () => (text.hidden ? field.value : parts());
    const before = now();
    const other = await convert(field, { tekst: field.value, ...(isPlain ? { som: 'html' } : { 'tekst~html': before }) });
    say(other === null ? failed : '');
    if (other === null || now() !== before) return; // somebody went on typing
    if (isPlain) {
      text.remove(); // and with it what could be undone in the text before
      text.innerHTML = other;
      bar.after(text);
    } else field.value = other;
    begin();
    show(isPlain);
    localStorage.setItem('desk-marks', isPlain ? '' : 'yes');
  });

  const ariaLabel = label.firstChild?.textContent;
  toggle.title = ariaLabel ?? ''; // tells the buttons of several languages apart
  Object.assign(text, { contentEditable: 'true', role: 'textbox', ariaMultiLine: 'true', ariaLabel, lang: field.lang, translate: false });
  for (const editor of [text, field]) {
    editor.addEventListener('drop', (event) => refuse(event, event.dataTransfer));
    editor.addEventListener('paste', (event) => refuse(event, event.clipboardData));
    editor.addEventListener('paste', (event) => {
      unfinishedPastes += 1;
      pasteAndReport(event, editor).finally(finishPaste);
    });
  }
  // The plain text lacks headings, tables and footnotes, so the form is sent when the paste is converted.
  field.form?.addEventListener('submit', (event) => {
    if (!unfinishedPastes && !loss) return;
    event.preventDefault();
    event.stopPropagation();
    if (loss) return stopWaiting();
    pressed = event.submitter;
    sayInView(waits);
  });
  field.form?.addEventListener('input', ({ isTrusted, target }) => pressed && isTrusted && target !== text && target !== field && stopWaiting());
  text.addEventListener('compositionstart', () => (isComposing = true));
  text.addEventListener('compositionend', () => (isComposing = false));
  text.addEventListener('keydown', (event) => {
    const isShortcut = (event.ctrlKey || event.metaKey) && !event.altKey && !event.shiftKey;
    const tool = isShortcut && states.find(([it]) => it.getAttribute('aria-keyshortcuts')?.endsWith(`+${event.key.toUpperCase()}`));
    if (!tool) return;
    event.preventDefault();
    tool[0].click();
  });
  text.addEventListener('beforeinput', (event) => {
    const item = around('li:first-child:not(li li), blockquote > *');
    const isFirst = event.inputType === 'deleteContentBackward' && event.cancelable && item && selected().isCollapsed && !lengthBefore(item);
    if (isFirst) turn('outdent');
    if (isFirst || event.inputType === 'formatUnderline') event.preventDefault();
  });
  document.addEventListener('selectionchange', () => {
    const { isCollapsed, anchorNode, anchorOffset } = selected();
    const first = text.querySelector('p, li, h1, h2, h3, h4, h5, h6, td, pre');
    if (isCollapsed && anchorNode === text && !anchorOffset && first) selected().collapse(first, 0); // Firefox begins beside it
    if (text.contains(anchorNode)) tell();
  });
  bar.addEventListener('keydown', ({ key }) => {
    const at = states.findIndex(([it]) => it === document.activeElement);
    const next = states[at + (key === 'ArrowRight' ? 1 : key === 'ArrowLeft' ? -1 : NaN)];
    next?.[0].focus();
  });
  // Tab goes from the title straight to the text, and Shift+Tab from the text to the toolbar.
  text.addEventListener('focus', () => (states[0][0].tabIndex = 0));
  text.addEventListener('blur', () => (states[0][0].tabIndex = -1));
  label.addEventListener('click', () => text.focus());
  field.form?.addEventListener('formdata', ({ formData }) => isChanged() && formData.set(`${field.name}~html`, parts()));
  begin();
  show(!localStorage.getItem('desk-marks'));
  label.after(bar);
  below.append(said);
  text.after(below);
  if (!text.hidden) field.value = field.defaultValue; // what a browser puts back after a reload is not what the parts are of
}

enhance('textarea[data-editor]', edit);
