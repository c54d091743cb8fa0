// Makes the page equal to a fresh copy from the server. Equal parts stay, so that the browser need not lay them out again.

/**
 * A form's HTML, without the values of its hidden fields.
 * @param {Element} form
 */
function markupOf(form) {
  return form.outerHTML.replace(/(<input type="hidden" name="[^"]*")[^>]*/g, '$1');
}

/**
 * Lets a form stay for as long as the server sends the same one, and nobody types in it. Call it before scripts add to the form.
 * @param {HTMLFormElement} form
 */
function rememberMarkup(form) {
  Object.assign(form, { originalMarkup: markupOf(form) });
  form.addEventListener('input', () => Object.assign(form, { originalMarkup: null }));
}

/**
 * What a node is recognised by. Numbers change: a paragraph's id when another one is inserted, and a count in a fold's title.
 * @param {Node} node
 */
function keyOf(node) {
  if (node instanceof HTMLFormElement) return `form ${node.dataset.keep ?? node.getAttribute('action')}`;
  if (node instanceof HTMLDetailsElement) return `fold ${node.firstElementChild?.textContent?.replace(/\d/g, '')}`;
  if (!(node instanceof Element)) return node.nodeName;
  if (node.className === 'paragraph') return `paragraph ${node.querySelector('[id^=avsnitt-]')?.firstChild?.textContent}`;
  return node.id.startsWith('avsnitt-') ? 'text' : `${node.nodeName} ${node.id || node.classList[0]}`;
}

/** @param {string} key */
const isParagraph = (key) => key.startsWith('paragraph ');

/**
 * Gives a form new hidden fields if nothing else differs, and else replaces it. Scripts have added to it.
 * @param {HTMLFormElement & { originalMarkup?: string }} form
 * @param {Element} fresh
 * @param {Update} update
 */
function updateForm(form, fresh, update) {
  if (update.typed.has(form)) return;
  if (form.originalMarkup !== markupOf(fresh)) {
    form.replaceWith(fresh);
    update.added.push(fresh);
    return;
  }
  const fields = fresh.querySelectorAll('[type=hidden]');
  form.querySelectorAll('[type=hidden]').forEach((it, index) => updateAttributes(it, fields[index]));
}

/**
 * A fold that somebody has opened stays open.
 * @param {Element} element
 * @param {Element} fresh
 */
function updateAttributes(element, fresh) {
  for (const name of element.getAttributeNames()) {
    if (name !== 'open' && !fresh.hasAttribute(name)) element.removeAttribute(name);
  }
  for (const name of fresh.getAttributeNames()) {
    const value = fresh.getAttribute(name) ?? '';
    if (element.getAttribute(name) !== value) element.setAttribute(name, value);
  }
}

/**
 * Pairs the children in their order. None is moved, because that would cost its focus and its layout.
 * @param {Element} parent
 * @param {Element} fresh
 * @param {Update} update
 */
function updateChildren(parent, fresh, update) {
  const [shown, wanted] = [parent, fresh].map((it) => [...it.childNodes].map((node) => ({ node, key: keyOf(node) })));
  /** @type {Map<string, number>} How many more nodes with a key the page has than it needs. */
  const surplus = new Map();
  const surplusOf = (/** @type {string} */ key) => surplus.get(key) ?? 0;
  const count = (/** @type {string} */ key, /** @type {number} */ step) => surplus.set(key, surplusOf(key) + step);
  shown.forEach((it) => count(it.key, 1));
  wanted.forEach((it) => count(it.key, -1));
  const removeUnlessTypedIn = (/** @type {ChildNode} */ node) => {
    if (![...update.typed].some((form) => node.contains(form))) node.remove();
  };

  for (const { node, key } of wanted) {
    const isEditedFrom = (/** @type {string} */ old) => isParagraph(old) && isParagraph(key) && surplusOf(old) > 0 && surplusOf(key) < 0;
    const fits = (/** @type {string} */ old) => old === key || isEditedFrom(old);
    const isSpare = (/** @type {string} */ old) => node instanceof Element && (old === '#text' || surplusOf(old) > 0);
    while (shown.length > 0 && !fits(shown[0].key) && isSpare(shown[0].key)) {
      count(shown[0].key, -1);
      removeUnlessTypedIn(shown[0].node);
      shown.shift();
    }
    const old = shown.length > 0 && fits(shown[0].key) ? shown.shift() : null;
    count(key, 1);
    if (old) {
      count(old.key, -1);
      updateNode(old.node, node, update);
    } else {
      parent.insertBefore(node, shown[0]?.node ?? null);
      update.added.push(node);
    }
  }
  shown.forEach((it) => removeUnlessTypedIn(it.node));
}

/**
 * @param {Node} node
 * @param {Node} fresh
 * @param {Update} update
 */
function updateNode(node, fresh, update) {
  if (node.isEqualNode(fresh)) return;
  if (!(node instanceof Element && fresh instanceof Element)) {
    node.nodeValue = fresh.nodeValue;
  } else if (node instanceof HTMLFormElement) {
    updateForm(node, fresh, update);
  } else {
    updateAttributes(node, fresh);
    updateChildren(node, fresh, update);
  }
}

/** @typedef {{ typed: Set<HTMLFormElement>, added: Node[] }} Update The forms to leave alone, and the nodes that are new. */

/**
 * @param {Document} fresh Its nodes are used up.
 * @param {Set<HTMLFormElement>} typed The forms to leave alone.
 */
function updatePage(fresh, typed) {
  /** @type {Update} */
  const update = { typed, added: [] };
  for (const selector of ['title', 'header.site', 'main']) {
    const [shown, wanted] = [document, fresh].map((it) => /** @type {Element} */ (it.querySelector(selector)));
    updateNode(shown, wanted, update);
  }
  update.added.forEach(enhanceAdded);
}
