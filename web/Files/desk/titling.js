// An update's title follows the first sentence of its text, until the writer types another.

/**
 * The same rule as in `SuggestedTitles.cs`.
 * @param {string} text
 */
function firstSentence(text) {
  const maxLength = 100;
  const abbreviation = /^ ?(?:\p{L}|st|dr|mr|mrs|ms|ca|kl|nr|inkl|pga|bl\.a|m\.a|f\.eks|t\.d|e\.g)\.$|^\d+\.$/iu;
  const line = text.split('\n').find((it) => /[\p{L}\d]/u.test(it))?.replace(/\s+/g, ' ').trim() ?? '';
  const end = [...line.matchAll(/(?:^| )\S*(?:[!?](?= )|\.(?= [^\p{Ll}\d]))/gu)].find((it) => !abbreviation.test(it[0]));
  const sentence = (end ? line.slice(0, (end.index ?? 0) + end[0].length) : line).replace(/[. ]+$/, '');
  if (sentence.length <= maxLength) return sentence;
  const lastSpace = sentence.lastIndexOf(' ', maxLength);
  return lastSpace < 0 ? '' : `${sentence.slice(0, lastSpace)} …`;
}

/** @param {HTMLInputElement} title */
function suggestTitle(title) {
  const text = /** @type {HTMLElement} */ (title.form?.querySelector(`.written[lang="${title.lang}"]`));
  let suggested = firstSentence(text.firstElementChild?.textContent ?? '');
  text.addEventListener('input', () => {
    if (title.value && title.value !== suggested) return;
    suggested = firstSentence(text.innerText);
    title.value = suggested;
  });
}

enhance('input[data-suggested]', suggestTitle);
