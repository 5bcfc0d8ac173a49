// Opens pages in Chromium. A file of tests that imports this module gets one browser.

import assert from 'node:assert/strict';
import { after } from 'node:test';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';

export const browser = await chromium.launch({ executablePath: process.env.CHROMIUM, args: ['--disable-gpu'] });
after(() => browser.close());

/** Runs in the page. Records the text that each canvas shows, with its box. */
function recordLabels() {
    const { fillText, scale } = CanvasRenderingContext2D.prototype;
    CanvasRenderingContext2D.prototype.scale = function (x, y) {
        this.canvas.labels = [];
        scale.call(this, x, y);
    };
    CanvasRenderingContext2D.prototype.fillText = function (text, x, y) {
        this.canvas.labels.push({ text, left: x, right: x + this.measureText(text).width, top: y - 5, bottom: y + 5 });
        fillText.call(this, text, x, y);
    };
}

/** Opens a page, and checks afterwards that it had no error, dialog or request, and that no text has become an element. */
export async function inPage(file, act, options = {}) {
    const page = await browser.newPage({ viewport: { width: 1400, height: 900 }, ...options });
    const url = pathToFileURL(file).href, problems = [];
    page.on('pageerror', error => problems.push(error.stack));
    page.on('console', message => message.type() === 'error' && problems.push(message.text()));
    page.on('dialog', dialog => problems.push(dialog.message()) && dialog.dismiss());
    page.on('request', request => request.url() === url || problems.push(request.url()));
    await page.addInitScript(recordLabels);
    try {
        await page.goto(url);
        await page.locator('#page:visible, #suite:visible').waitFor();
        await act(page);
        await assertNoMarkup(page);
    } finally {
        await page.close();
        assert.deepEqual(problems, []);
    }
}

export async function assertNoMarkup(page) {
    assert.equal(await page.locator('img, b').count(), 0);
    assert.equal(await page.locator('script').count(), 2);
}

export const drawn = page => page.evaluate(() => new Promise(resolve => requestAnimationFrame(resolve)));
export const labelsOf = (page, canvas) => drawn(page).then(() => page.locator(canvas).evaluate(({ labels }) => labels));
export const rowsOf = (page, list = '#events') => page.locator(`${list} .row`).allTextContents();
export const textsOf = (page, selector) => page.locator(selector).allTextContents();
