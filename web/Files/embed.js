// Shows feeds on other websites: every element with data-feed gets a list of the feed's items, above the link that it contains.
// Without this script, or while the server is away, the link alone remains. A wrong address gets a message.

/**
 * @param {Element} item
 * @param {string} name
 */
const textsOf = (item, name) => [...item.getElementsByTagName(name)].map((it) => it.textContent ?? '');

/**
 * @template {keyof HTMLElementTagNameMap} T
 * @param {T} name
 * @param {Partial<HTMLElementTagNameMap[T]>} properties
 */
const make = (name, properties) => Object.assign(document.createElement(name), properties);

/**
 * News have their centres and date. Activities have the date in the title, and a text that says where.
 * @param {Element} item
 */
function lineBelow(item) {
  const [published] = textsOf(item, 'pubDate');
  if (!published) return new DOMParser().parseFromString(textsOf(item, 'description')[0] ?? '', 'text/html').body.textContent ?? '';
  const [first, ...others] = textsOf(item, 'dc:creator');
  const isEnglish = textsOf(item.ownerDocument.documentElement, 'language')[0]?.startsWith('en');
  const [and, more, locale] = isEnglish ? ['and', 'others', 'en-GB'] : ['og', 'andre', 'nb-NO'];
  const centres = others.length > 1 ? `${first} ${and} ${others.length} ${more}` : [first, ...others].join(` ${and} `);
  const day = new Date(published).toLocaleDateString(locale, { day: 'numeric', month: 'long', year: 'numeric', timeZone: 'Europe/Oslo' });
  return `${centres}, ${day}`;
}

/**
 * The feed names a picture for a whole column. The smallest stored size is sharp at 240 px, also at double density.
 * @param {Element} picture
 */
const smallestSize = (picture) => (picture.getAttribute('url') ?? '').replace(/-\d+\.jpg$/, '-480.jpg');

/** @param {Element} item */
function show(item) {
  const shown = make('li', {});
  shown.style.marginBottom = '0.8em';
  shown.append(make('a', { href: textsOf(item, 'link')[0], textContent: textsOf(item, 'title')[0] }));
  const line = lineBelow(item);
  if (line) shown.append(make('div', { textContent: line }));
  const [picture] = item.getElementsByTagName('media:content');
  if (picture) {
    const alt = textsOf(picture, 'media:description')[0] ?? '';
    const image = make('img', { loading: 'lazy', referrerPolicy: 'no-referrer', alt, src: smallestSize(picture) });
    image.style.cssText = 'display: block; width: 240px; max-width: 100%; height: auto; margin-top: 0.3em';
    shown.append(image);
  }
  return shown;
}

/**
 * The server's own words about a wrong address, which name the right values.
 * @param {Response} answer
 */
async function reasonOf(answer) {
  /** @type {{ detail?: string, errors?: Record<string, string[]> }} */
  const problem = await answer.json().catch(() => ({}));
  const errors = Object.entries(problem.errors ?? {}).map(([name, texts]) => `${name} ${texts.join(', ')}.`);
  return errors.join(' ') || (problem.detail ?? `HTTP ${answer.status}.`);
}

/**
 * @param {HTMLElement} place
 * @param {string} reason
 */
function complain(place, reason) {
  const [lang, page, wrong, anew] = /[?&]lang=en\b/.test(place.dataset.feed ?? '')
    ? ['en', '/en/del', 'The list cannot be shown, because the address in data-feed is wrong: ', 'Make a new address']
    : ['nb', '/del', 'Lista kan ikke vises, for adressen i data-feed er feil: ', 'Lag en ny adresse'];
  const message = make('p', { lang, textContent: wrong });
  const help = make('a', { href: new URL(page, import.meta.url).href, textContent: anew });
  message.append(make('span', { lang: 'en', textContent: reason }), ' ', help);
  place.prepend(message);
}

/**
 * A list of some days promises every date, so its later pages follow the first.
 * @param {HTMLElement} list
 * @param {Document} page
 * @returns {Promise<void>}
 */
async function addLaterPages(list, page) {
  const next = [...page.getElementsByTagName('atom:link')].find((it) => it.getAttribute('rel') === 'next')?.getAttribute('href');
  if (!next) return;
  const answer = await fetch(next, { credentials: 'omit', referrerPolicy: 'no-referrer' });
  const later = new DOMParser().parseFromString(await answer.text(), 'text/xml');
  list.append(...[...later.querySelectorAll('item')].map(show));
  await addLaterPages(list, later);
}

/** @param {HTMLElement} place */
async function fill(place) {
  const address = place.dataset.feed?.trim() ?? '';
  const answer = await fetch(address, { credentials: 'omit', referrerPolicy: 'no-referrer' }).catch(() => null);
  const site = new URL('/', import.meta.url).href;
  if (!answer?.ok && !address.startsWith(site)) return complain(place, `It must begin with ${site}feeds/.`);
  if (!answer || answer.status === 429 || answer.status >= 500) return;
  if (!answer.ok) return complain(place, await reasonOf(answer));
  const feed = new DOMParser().parseFromString(await answer.text(), 'text/xml');
  if (feed.documentElement.nodeName !== 'rss') return complain(place, 'It must be that of a feed whose name ends in .rss.');
  const list = make('ul', { lang: textsOf(feed.documentElement, 'language')[0] ?? 'nb' });
  list.append(...[...feed.querySelectorAll('item')].map(show));
  if (list.firstChild) place.prepend(list);
  if (/[?&]days=/.test(address)) await addLaterPages(list, feed);
}

document.querySelectorAll('[data-feed]').forEach((it) => fill(/** @type {HTMLElement} */ (it)).catch(() => {}));

export {};
