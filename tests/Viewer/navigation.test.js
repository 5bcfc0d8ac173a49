// What a reader does to get from one place of a page to another. These pages need no hosted program.

import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { browser, inPage, rowsOf, textsOf } from './browser.js';
import { writeCluster, writeDemo, writeSoak, writeWithData } from './pages.js';

const numbered = (name, count) => Array.from({ length: count }, (_, i) => `${name}${i}`);
const row = column => ({ name: 'Stock 1', column, actual: '5 → 4', expected: '5 → 3' });
const FINDING = {
    id: 'one', rank: 'error', title: 'POST /r0 has a lost update', command: '', testObstacles: [], sameColumn: [], explanation: [],
    test: '// Paste it. simgraph test --faults\n[Fact]\npublic void Holds() { }', also: numbered('Cart.Test', 76), steps: [], sources: [],
    rows: { actual: 'Committed', expected: 'Without the overlap', rows: [row('Count'), row('Free')], omitted: 0 },
};
const ROUTES = numbered('POST /r', 60).map(name => (
    { name, state: 'partly checked', scope: [], gaps: ['A gap.'], cells: [{ fault: 'overlap', state: 'error', finding: 'one' }] }));
const SUITE = {
    title: 'Shop', summary: ['1 error'], findings: [FINDING], faults: ['overlap'],
    routes: [...ROUTES, { name: 'POST /pay', state: 'not tried', scope: [], gaps: ['It gets 403.'], cells: [], isUntried: true }],
    lists: [{ label: 'Not reached in time (9 tests)', names: numbered('Slow.Test', 9) }],
};

let folder, cluster, demo, soak, suite;

before(async () => {
    folder = await mkdtemp(join(tmpdir(), 'simgraph-viewer-'));
    cluster = await writeCluster(folder);
    demo = await writeDemo(folder);
    soak = await writeSoak(folder);
    suite = await writeWithData(folder, demo, SUITE);
});

after(() => rm(folder, { recursive: true }));

test('each line of a regression test begins at the left, also after an option', () => inPage(suite, async page => {
    await page.click('.card a');
    const lefts = await page.locator('.command pre').evaluate(pre => ['// Paste', '[Fact]', 'public'].map(word => {
        const walker = document.createTreeWalker(pre, NodeFilter.SHOW_TEXT), range = document.createRange(), start = word.slice(0, 2);
        while (walker.nextNode() && !walker.currentNode.data.includes(start));
        range.setStart(walker.currentNode, walker.currentNode.data.indexOf(start));
        range.setEnd(walker.currentNode, range.startOffset + 1);
        return range.getBoundingClientRect().left;
    }));
    assert.equal(new Set(lefts).size, 1);
}));

test('a route without a trial is named at the top, and shows its reason', () => inPage(suite, async page => {
    assert.match(await page.textContent('h1 + .undecided'), /Without any trial \(1 route\): POST \/pay/);
    assert.ok(await page.getByText('It gets 403.').isVisible());
}));

test('long lists expand, and a row with two columns is named once', () => inPage(suite, async page => {
    await page.click('text=and 4 more');
    assert.match(await page.innerText('#content'), /Slow.Test8/);
    await page.click('.card a');
    assert.doesNotMatch(await page.innerText('.names:has-text("Also")'), /Cart.Test75/);
    await page.click('text=and 71 more');
    assert.match(await page.innerText('#content'), /Cart.Test75/);
    assert.deepEqual(await textsOf(page, '.rows td:first-child'), ['Stock 1', '']);
}));

test('the way back from a finding leads to the same place of the summary', () => inPage(suite, async page => {
    const last = page.locator('.routes tr', { hasText: 'POST /r59' });
    await last.locator('summary').click();
    const { y } = await last.boundingBox();
    await last.locator('a').click();
    await page.locator('.rows').waitFor();
    await page.goBack();
    await last.locator('details[open]').waitFor();
    assert.equal((await last.boundingBox()).y, y);
}));

test('a request between nodes leads to its response, above its stack', () => inPage(cluster, async page => {
    for (const [response, request] of [['vote granted', 'vote request'], ['appended up to', 'append term']]) {
        await page.fill('#search', `→ ${response}`);
        await page.locator('#events .row').last().click();
        await page.locator('#details h2:text("Same exchange") + ol button', { hasText: request }).first().click();
        assert.match(await page.textContent('#details h2:text("Same exchange") + ol'), new RegExp(response));
        assert.equal((await textsOf(page, '#details h2'))[1], 'Same exchange');
    }
}));

test('the list follows an interval of the whole run, and the search finds its times and IDs', () => inPage(cluster, async page => {
    const box = await page.locator('#overview').boundingBox(), y = box.y + box.height / 2;
    await page.mouse.move(box.x + box.width * 0.6, y);
    await page.mouse.down();
    await page.mouse.move(box.x + box.width * 0.7, y);
    await page.mouse.up();
    const time = (await textsOf(page, '#events .time'))[1];
    assert.ok(Number(time) > parseFloat(await page.textContent('#extent')) / 2);

    await page.fill('#search', time);
    assert.deepEqual(new Set(await textsOf(page, '#events .time')), new Set([time]));
    await page.fill('#search', '#');
    const [id] = /#\d+/.exec((await rowsOf(page)).join());
    await page.fill('#search', id);
    assert.ok((await rowsOf(page)).some(text => text.includes(id)));
}));

test('a pause is a fault, and has no empty line of the log', () => inPage(demo, async page => {
    await page.fill('#search', 'fault');
    await page.locator('#events .row:is(.fault, .red)', { hasText: 'pause' }).first().click();
    assert.doesNotMatch(await page.textContent('#details'), /In the log: *($|Stack|Break|Causes)/);
}));

test('a failure of another scenario keeps its command and its page, and its frame can copy', async () => {
    const page = await browser.newPage({ colorScheme: 'dark', permissions: ['clipboard-read'] });
    await page.goto(pathToFileURL(soak).href);
    assert.match(await page.textContent('section'), /needs [\d,]+ to count as fixed.*reproduce +\S.* repro /s);
    assert.equal(await page.locator('html').evaluate(root => getComputedStyle(root).color), 'rgb(255, 255, 255)');

    await page.click('text=The whole run');
    const command = page.frameLocator('iframe').locator('#repeat .command');
    await command.locator('button').click();
    await command.getByText('Copied').waitFor();
    assert.equal(await page.evaluate(() => navigator.clipboard.readText()), await command.locator('pre').textContent());

    await page.goto(new URL(await page.getAttribute('section pre a', 'href'), page.url()).href);
    await page.locator('#timeline').waitFor();
    await page.close();
});
