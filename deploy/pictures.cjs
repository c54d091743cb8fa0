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
  await browser.close();
}

takePictures();
