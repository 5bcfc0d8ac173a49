import assert from 'node:assert/strict';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { assertNoMarkup, drawn, inPage, labelsOf, rowsOf } from './browser.js';
import { writeCluster, writeLostAnswer, writeStaleRead } from './pages.js';

let folder, cluster, lostAnswer, staleRead;

before(async () => {
    folder = await mkdtemp(join(tmpdir(), 'simgraph-viewer-'));
    [cluster, [lostAnswer, staleRead]] = await Promise.all([
        writeCluster(folder), (async () => [await writeLostAnswer(folder), await writeStaleRead(folder)])(),
    ]);
});

after(() => rm(folder, { recursive: true }));

/** The numbers of the first and the last event in the close view. */
async function windowOf(page) {
    await drawn(page);
    const [first, last] = /events (\d+) to (\d+)/.exec(await page.textContent('#window')).slice(1).map(Number);
    return { first, last, size: last - first };
}

async function assertLabelsAreApart(page, canvas) {
    const labels = await labelsOf(page, canvas), { width, height } = await page.locator(canvas).boundingBox();
    assert.ok(labels.length > 3);
    labels.forEach((one, i) => {
        assert.ok(one.left >= 0 && one.right <= width && one.top >= 0 && one.bottom <= height, `${one.text} is cut off`);
        for (const other of labels.slice(0, i)) {
            const isApart = one.left >= other.right || one.right <= other.left || one.top >= other.bottom || one.bottom <= other.top;
            assert.ok(isApart, `${one.text} overlaps ${other.text}`);
        }
    });
}

test('the wheel, a drag, keys, buttons and the overview zoom and pan', () => inPage(cluster, async page => {
    const whole = await windowOf(page), box = await page.locator('#timeline').boundingBox();
    const x = box.x + box.width / 2, y = box.y + box.height / 2;
    await page.mouse.move(x, y);
    await page.mouse.wheel(0, -1000);
    await page.locator('#window', { hasNotText: 'events 1 to' }).waitFor();
    const zoomed = await windowOf(page);
    assert.ok(zoomed.size < whole.size / 4);

    await page.mouse.down();
    await page.mouse.move(x - 300, y);
    await page.mouse.up();
    const dragged = await windowOf(page);
    assert.ok(dragged.first > zoomed.first);
    await page.keyboard.press('ArrowLeft');
    assert.ok((await windowOf(page)).first < dragged.first);
    await page.keyboard.press('+');
    assert.ok((await windowOf(page)).size < dragged.size);

    await page.click('#overview', { position: { x: 100, y: 40 } });
    assert.ok((await windowOf(page)).first < zoomed.first);
    await page.click('#whole');
    assert.deepEqual(await windowOf(page), whole);
}));

test('no label overlaps or is cut off at any zoom, in a narrow dark window', () => inPage(cluster, async page => {
    await assertLabelsAreApart(page, '#overview');
    await page.focus('#timeline');
    for (let level = 0; level < 11; level++) {
        await assertLabelsAreApart(page, '#timeline');
        await page.keyboard.press('+');
    }
    assert.ok((await windowOf(page)).size < 100);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 1000);
}, { viewport: { width: 1000, height: 800 }, colorScheme: 'dark' }));

test('the list holds only visible rows, and follows the search, the filters and the keyboard', () => inPage(cluster, async page => {
    assert.ok((await rowsOf(page)).length < 50);
    const count = await page.textContent('#count');
    await page.check('#routine');
    assert.notEqual(await page.textContent('#count'), count);
    await page.press('#events', 'End');
    assert.match(await page.textContent('#details'), new RegExp(`event #${(await windowOf(page)).last} `));

    await page.keyboard.press('/');
    await page.keyboard.type('LEADER');
    await page.selectOption('#kind', 'role');
    assert.match((await rowsOf(page))[0], /role.*leader, term \d+/);
    await page.press('#search', 'Enter');
    assert.ok((await labelsOf(page, '#timeline')).some(({ text }) => /leader, term \d+/.test(text)));

    await page.fill('#search', '');
    await page.selectOption('#kind', 'boot');
    await page.selectOption('#machine', 'n1');
    assert.deepEqual(new Set((await rowsOf(page)).map(row => /n1boot/.test(row))), new Set([true]));
    await page.fill('#search', 'no such text');
    assert.deepEqual(await rowsOf(page), []);
}));

test('rows wrap, so that the selected and the last row show all their text', () => inPage(cluster, async page => {
    await page.selectOption('#kind', 'note');
    for (const key of ['Home', 'PageDown', 'PageDown', 'PageDown', 'End', 'PageUp', 'PageUp', 'PageUp']) {
        await page.press('#events', key);
        await drawn(page);
        const list = await page.locator('#events').boundingBox(), row = await page.locator('#events [aria-selected=true]').boundingBox();
        assert.ok(row.y >= list.y - 2 && row.y + row.height <= list.y + list.height + 2, key);
    }
    const cells = await page.locator('#events .row > span').evaluateAll(all => all.map(
        cell => ({ text: cell.textContent, isCut: cell.scrollWidth > cell.clientWidth + 1, height: cell.offsetHeight })));
    assert.deepEqual(cells.filter(({ isCut }) => isCut), []);
    assert.ok(cells.some(({ height }) => height > 20));
}));

test('a fault has the words of the story, and its plan is routine', () => inPage(lostAnswer, async page => {
    const text = await page.textContent('#events [aria-selected=true] .text');
    assert.ok((await page.textContent('#story .deciding')).endsWith(`FAULT ${text}`));
    assert.match(await page.textContent('#details'), /In the log: network\./);
    await page.selectOption('#kind', 'FAULT');
    assert.equal((await rowsOf(page)).length, 1);
}));

test('other faults are described in words, and only the spans of HTTP repeat messages', async () => {
    const source = await readFile(new URL('../../simulation/Library/Core/Viewer/Script/wording.js', import.meta.url), 'base64');
    const { faultInWords, repeatsMessages } = await import(`data:text/javascript;base64,${source}`);
    assert.equal(faultInWords('network.clog to n2'), 'slow network to n2');
    assert.equal(faultInWords('1.5s PowerLoss(7) for 2s'), 'power loss for 2s');
    assert.equal(faultInWords('SWITCH: thread A pauses'), 'SWITCH: thread A pauses');
    const spans = ['Microsoft.AspNetCore.Hosting.HttpRequestIn', 'GET (http.request.method=GET)', 'GET, error (http.request.method=GET)'];
    assert.deepEqual([...spans, 'checkout'].map(repeatsMessages), [true, true, false, false]);
});

test('a failure opens at its deciding event, and a click shows details, causes and a command', () => inPage(lostAnswer, async page => {
    assert.equal(await page.getAttribute('#story .start.deciding', 'aria-current'), 'true');
    await assertLabelsAreApart(page, '#timeline');
    const labels = await labelsOf(page, '#timeline');
    assert.ok(labels.some(({ text }) => text.includes('(lost)')));

    const request = labels.find(({ text }) => text.includes('POST /order/10'));
    await page.click('#timeline', { position: { x: request.left + 3, y: request.top + 5 } });
    const details = await page.textContent('#details'), step = /step (\d+)/.exec(details)[1];
    assert.match(details, /buyer → shop POST \/order\/10/);
    assert.match(await page.textContent('#events [aria-selected=true]'), /POST \/order\/10/);
    await page.click('#details .command button');
    await page.getByText('Copied').waitFor();
    assert.match(await page.evaluate(() => navigator.clipboard.readText()), new RegExp(`simgraph.* --until ${step} --break`));

    await page.locator('#details ol').last().locator('button').first().click();
    assert.notEqual(await page.textContent('#details'), details);
    await page.locator('#story button').last().click();
    assert.equal(await page.locator('#story button').last().getAttribute('aria-current'), 'true');
}, { permissions: ['clipboard-read', 'clipboard-write'] }));

test('a similar passing run is shown beside the failing one, from where they part', () => inPage(lostAnswer, async page => {
    await page.click('#show-beside');
    assert.match(await page.textContent('#events .parting'), /FAULT/);
    assert.doesNotMatch((await rowsOf(page, '#passing-events')).join(), /FAULT/);
    await assertLabelsAreApart(page, '#passing-timeline');
    await page.locator('#passing-events .row', { hasText: 'POST /order/11' }).first().click();
    assert.match(await page.textContent('#details'), /POST \/order\/11/);
}));

test('markup in messages, spans, logs, exceptions and stacks stays text', () => inPage(lostAnswer, async page => {
    await page.check('#routine');
    for (const place of ['request', 'answer', 'span', 'log', 'exception', 'stack']) {
        await page.fill('#search', `<b>${place}<`);
        await page.locator('#events .row').first().click();
        assert.ok((await page.textContent('#details')).includes(`<img src=x onerror=alert(1)><b>${place}<`), place);
        await assertNoMarkup(page);
    }
}));

test('a page contains no secret and no control character', async () => {
    const html = await readFile(lostAnswer, 'utf8');
    const { strings } = JSON.parse(gunzipSync(Buffer.from(/<script id="data"[^>]*>([^<]*)/.exec(html)[1], 'base64')));
    const text = html + strings.join('\n');
    assert.match(text, /Password=/);
    assert.doesNotMatch(text, /s3cr3t|\u202e|[^\P{Cc}\n\t]/u);
});

test('conflicting operations are intervals, and markup in names and values stays text', () => inPage(staleRead, async page => {
    assert.match(await page.textContent('#conflict .operation:not(.impossible)'), /write .*value/);
    assert.match(await page.textContent('#conflict .impossible'), /read/);
    const [write, read] = await Promise.all((await page.locator('#conflict .track span').all()).map(bar => bar.boundingBox()));
    assert.ok(write.x + write.width <= read.x);
    await page.click('#conflict .impossible');
    assert.match(await page.textContent('#details h2'), /on <b>name<b>$/);
    await page.click('#show-events');
    assert.match((await rowsOf(page)).join(), /<b>name<b>/);
}));
