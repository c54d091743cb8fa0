// The picker for organisations: a search field takes the place of the long list.

const mostMatches = 6;

/**
 * A name without capitals, accents and signs, so that "tromso" finds Tromsø and "sor varanger" Sør-Varanger.
 * @param {string} name
 */
function searchKey(name) {
  const letters = name.toLowerCase().normalize('NFD').replace(/\p{M}/gu, '').replace(/ø/g, 'o').replace(/æ/g, 'ae');
  return letters.replace(/[^\p{L}\d]+/gu, ' ').trim();
}

/**
 * The options that have all typed words. Whole words come first, or "Os" would be lost among longer names.
 * @param {HTMLOptionElement[]} options
 * @param {string} typed
 */
function matchesOf(options, typed) {
  const sought = searchKey(typed);
  if (!sought) return [];
  const keyOf = (/** @type {HTMLOptionElement} */ option) => ` ${searchKey(option.text)} `;
  const found = options.filter((option) => sought.split(' ').every((word) => keyOf(option).includes(word)));
  const ranked = [` ${sought} `, ` ${sought}`, ''].flatMap((part) => found.filter((it) => keyOf(it).includes(part)));
  return [...new Set(ranked)];
}

/**
 * The box of an organisation. It is added if only the list has it.
 * @param {HTMLElement} ticks
 * @param {HTMLSelectElement} list
 * @param {HTMLOptionElement} option
 */
function boxFor(ticks, { name, multiple, required }, { value, text, selected, dataset }) {
  const existing = [...ticks.querySelectorAll('input')].find((it) => it.value === value);
  if (existing) return existing;
  const box = make('input', { type: multiple ? 'checkbox' : 'radio', name, value, required, checked: selected });
  Object.assign(box.dataset, dataset);
  const label = make('label', { className: 'tick' });
  label.append(box, ` ${text}`);
  ticks.append(label);
  return box;
}

/** @param {HTMLSelectElement} list */
function searchInsteadOf(list) {
  const picker = /** @type {HTMLElement} */ (list.closest('[data-picker]'));
  const ticks = /** @type {HTMLElement} */ (picker.querySelector('.ticks'));
  const [prompt, nobody, count, typeMore, isChosen] = (picker.dataset.picker ?? '').split('|');
  const inView = [...ticks.querySelectorAll('input')].map((it) => new Option(it.parentNode?.textContent ?? '', it.value));
  const options = [...inView, ...list.options].filter((it) => it.value);
  const label = make('label', { className: 'field' });
  const search = make('input', { type: 'search', autocomplete: 'off', spellcheck: false, placeholder: prompt }, { autocorrect: 'off', 'aria-label': prompt });
  const results = make('div', { className: 'matches' });
  const status = make('p', { className: 'by' }, { role: 'status' });

  const explainMarks = () => {
    const hasMark = `${ticks.textContent}${results.textContent}`.includes('*');
    picker.querySelector('.footnote')?.toggleAttribute('hidden', !hasMark);
  };

  /** @param {HTMLOptionElement} option */
  const choose = (option) => {
    const box = boxFor(ticks, list, option);
    if (!box.checked) box.click();
    search.value = '';
    search.focus();
    results.replaceChildren();
    status.textContent = isChosen.split('#').join(option.text);
    explainMarks();
  };

  /** @param {HTMLOptionElement} option */
  const buttonFor = (option) =>
    make('button', { type: 'button', className: 'quiet', textContent: option.text, onclick: () => choose(option) });

  search.addEventListener('input', (event) => {
    event.stopPropagation(); // a search is no unsaved text
    const found = matchesOf(options, search.value);
    results.replaceChildren(...found.slice(0, mostMatches).map(buttonFor));
    status.textContent = found.length > 0 ? count.replace('#', `${found.length}`) : search.value && nobody;
    if (found.length > mostMatches) status.append(` ${typeMore}`);
    explainMarks();
    results.firstElementChild?.scrollIntoView({ block: 'nearest' });
  });

  picker.addEventListener('keydown', (event) => {
    const stops = [search, ...results.querySelectorAll('button')];
    const place = stops.findIndex((it) => it === event.target);
    const isEnter = event.key === 'Enter' && place === 0; // which would send the form
    const step = isEnter ? 1 : { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (place < 0 || !step) return;
    event.preventDefault();
    if (isEnter && stops.length === 2) stops[1].click();
    else stops[place + step]?.focus();
  });

  for (const option of options) {
    if (option.selected || option.matches('[data-likely], .all ~ * [data-regional]')) boxFor(ticks, list, option);
  }
  explainMarks();
  label.append(search);
  if (ticks.children.length < options.length) ticks.after(label, results, status);
  list.closest('label')?.remove();
}

/**
 * Lets the box for all regional centres tick theirs, and follow them.
 * @param {HTMLInputElement} all
 */
function tickRegional(all) {
  const picker = /** @type {HTMLElement} */ (all.closest('[data-picker]'));
  const boxes = [...picker.querySelectorAll('input')].filter((it) => 'regional' in it.dataset);
  const tickAll = () => boxes.forEach((it) => (it.checked = all.checked));
  picker.addEventListener('input', ({ target }) => {
    if (target === all) tickAll();
    else all.checked = boxes.every((it) => it.checked);
  });
  if (all.checked) tickAll();
}

/**
 * Gives each member that is chosen for an activity a box with which it is only named, and not invited.
 * @param {HTMLElement} part
 */
function offerOnlyNaming(part) {
  const picker = part.parentElement?.querySelector('[data-picker]');
  const list = part.querySelector('fieldset');
  if (!picker || !list) return;

  const showBoxes = () => {
    const named = [...list.querySelectorAll('input')].filter((it) => it.checked).map((it) => it.value);
    const members = [...picker.querySelectorAll('input')].filter((it) => it.checked && 'member' in it.dataset);
    const labels = members.map(({ value, parentNode }) => {
      const member = parentNode?.textContent?.replace(/\*$/, '').trim();
      const checked = named.includes(value) || named.includes('*');
      const label = make('label', { className: 'tick', textContent: part.dataset.onlyName?.split('#').join(member) });
      label.prepend(make('input', { type: 'checkbox', name: 'bare-nevn', value, checked }));
      return label;
    });
    list.replaceChildren(...labels);
  };
  picker.addEventListener('input', showBoxes);
  showBoxes();
}

enhance('[data-picker] select', searchInsteadOf);
enhance('[data-picker] .all input', tickRegional);
enhance('[data-only-name]', offerOnlyNaming);
