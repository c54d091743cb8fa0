// Takes the screenshots for pictures.sh: node pictures.cjs CHROMIUM SIGN-IN-LINK FOLDER
const { chromium } = require('playwright-core');

/** @typedef {import('playwright-core').Browser} Browser */
/** @typedef {import('playwright-core').Page} Page */

const [executablePath, signInLink, folder] = process.argv.slice(2);
const site = new URL(signInLink).origin;
const picture = { width: 1100, height: 1060 };

/**
 * Opens a window with Inter in place of the system's font, which differs between machines.
 * @param {Browser} browser
 * @param {{ width: number, height: number }} viewport
 */
async function openWindow(browser, viewport) {
  const page = await browser.newPage({ viewport, deviceScaleFactor: 2, reducedMotion: 'reduce' });
  await page.route(/\.css/, async (route) => {
    const response = await route.fetch();
    const styles = await response.text();
    await route.fulfill({ contentType: 'text/css', body: styles.replaceAll('-apple-system', 'Inter') });
  });
  return page;
}

/**
 * @param {Page} page
 * @param {string} path
 * @returns {Promise<string>} An `img` element with the first screen of the page.
 */
async function capture(page, path) {
  const response = await page.goto(site + path);
  if (!response?.ok()) throw new Error(`${path} does not open.`);
  const image = await page.screenshot();
  return `<img src="data:image/png;base64,${image.toString('base64')}">`;
}

/**
 * Saves screenshots side by side, in the size that all pictures share.
 * @param {Browser} browser
 * @param {string} name
 * @param {string} images
 * @param {string} imageStyle
 */
async function save(browser, name, images, imageStyle = 'width: 100%') {
  const page = await browser.newPage({ viewport: picture });
  await page.setContent(`<style>
    body {display: flex; justify-content: space-evenly; align-items: center; height: 100vh; margin: 0}
    body {background: #eaf2f0}
    img {${imageStyle}}
  </style>${images}`);
  await page.screenshot({ path: `${folder}/${name}.png` });
  await page.close();
}

/**
 * Saves another organisation's page with the snippet of docs/partners/embed.md, in English and with fewer items.
 * @param {Browser} browser
 */
async function saveEmbeddedLists(browser) {
  const page = await browser.newPage({ viewport: { width: 900, height: 100 }, deviceScaleFactor: 1.5 });
  await page.setContent(`<!doctype html><meta charset="utf-8"><style>
    body {margin: 0; border: 1px solid #c9ced6; font: 15px/1.45 Inter; color: #222}
    header {padding: 16px 32px; background: #5b2a4e; color: #fff; font-size: 20px; font-weight: 600}
    main {display: grid; grid-template-columns: 2fr 3fr; gap: 40px; padding: 8px 32px 28px}
    ul {padding: 0; list-style: none}
    a {color: #5b2a4e; font-weight: 600}
  </style>
  <header>Your website</header>
  <main>
    <section>
      <h2>News from the centres</h2>
      <div data-feed="${site}/feeds/joint.rss?withActivities=false&amp;limit=2&amp;lang=en">
        <a href="${site}/en/nyheter">More news</a>
      </div>
    </section>
    <section>
      <h2>What’s on</h2>
      <div data-feed="${site}/feeds/activities.rss?limit=4&amp;lang=en">
        <a href="${site}/en/tilbud">All that is on</a>
      </div>
    </section>
  </main>
  <script type="module" src="${site}/site/embed.js"></script>`);
  await page.locator('[data-feed] > ul').nth(1).waitFor();
  await page.waitForFunction(() => [...document.images].every((it) => it.complete));
  await page.screenshot({ path: `${folder}/embed.png`, fullPage: true });
  await page.close();
}

async function takePictures() {
  const browser = await chromium.launch({ executablePath, args: ['--no-sandbox'] });
  const laptop = await openWindow(browser, { width: 1248, height: 1203 });
  await save(browser, 'front', await capture(laptop, '/en'));

  await laptop.goto(signInLink);
  await laptop.getByRole('button', { name: 'Sign in' }).click();
  const response = await laptop.getByRole('link', { name: 'Sign a joint response' }).getAttribute('href');
  await save(browser, 'desk', await capture(laptop, '/desk/eksempel-mjosa'));
  await save(browser, 'response', await capture(laptop, new URL(response ?? '', site).pathname));

  const phone = await openWindow(browser, { width: 390, height: 844 });
  const front = await capture(phone, '/en');
  const centre = await capture(phone, '/en/sentre/eksempel-mjosa');
  await save(browser, 'phone', front + centre, 'width: 435px; border: 9px solid #14282b; border-radius: 28px');

  await saveEmbeddedLists(browser);
  await browser.close();
}

takePictures();
