// Prints the median time in milliseconds from accepting a suggestion until the next one is painted, at a phone's width:
// node answering.cjs CHROMIUM URL COOKIE in-place|whole-load ANSWERS
const { chromium } = require('playwright-core');

const [executablePath, url, cookie, mode, answers] = process.argv.slice(2);
const readingMilliseconds = 700;

/** Runs in each page. `painted` gives the time after the next frame, by a clock that all pages share. */
function addClock() {
  window.clock = () => performance.timeOrigin + performance.now();
  window.painted = () => new Promise((done) => requestAnimationFrame(() => setTimeout(() => done(clock()))));
  window.firstPainted = new Promise((done) => addEventListener('DOMContentLoaded', () => done(painted())));
}

/** @param {import('playwright-core').Locator} button */
function acceptInPlace(button) {
  return button.evaluate(async (it) => {
    const start = clock();
    it.click();
    await new Promise((done) => new MutationObserver(done).observe(it.closest('.paragraph'), { childList: true }));
    return (await painted()) - start;
  });
}

/** @param {import('playwright-core').Locator} button */
async function acceptWithWholeLoad(button) {
  const loaded = button.page().waitForEvent('load');
  const start = await button.evaluate((it) => {
    it.form.append(Object.assign(document.createElement('input'), { type: 'hidden', name: it.name, value: it.value }));
    it.form.submit();
    return clock();
  });
  await loaded;
  return (await button.page().evaluate('firstPainted')) - start;
}

async function measure() {
  const browser = await chromium.launch({ executablePath, args: ['--no-sandbox'] });
  const page = await browser.newPage({ viewport: { width: 390, height: 844 }, locale: 'nb-NO' });
  const cookies = cookie.split('; ').map((it) => it.split('='));
  await page.context().addCookies(cookies.map(([name, value]) => ({ name, value, url: new URL(url).origin })));
  await page.addInitScript(addClock);
  await page.goto(url);
  const buttons = page.locator('button[value=godta]');
  const before = await buttons.count();
  const accept = mode === 'in-place' ? acceptInPlace : acceptWithWholeLoad;
  const times = [];
  while (times.length < Number(answers)) {
    await page.waitForTimeout(readingMilliseconds);
    times.push(await accept(buttons.first()));
  }
  if ((await buttons.count()) !== before - times.length) throw new Error('A suggestion was not accepted.');
  await browser.close();
  times.sort((a, b) => a - b);
  console.log(times[Math.floor(times.length / 2)].toFixed(1));
}

measure();
