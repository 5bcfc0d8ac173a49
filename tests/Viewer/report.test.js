// The report of `simgraph test --faults` on a real application. navigation.test.js tests that page with invented data, which is cheaper.

import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { inPage, textsOf } from './browser.js';
import { writeReplay, writeReport } from './pages.js';

let folder, report, replay;

before(async () => {
    folder = await mkdtemp(join(tmpdir(), 'simgraph-viewer-'));
    report = await writeReport(folder);
    replay = await writeReplay(folder);
});

after(() => rm(folder, { recursive: true }));

test('the report of tests has the state of each route under each fault', () => inPage(report, async page => {
    const columns = await textsOf(page, '.routes th');
    const cell = (route, column) => page.locator('.routes tr', { hasText: route }).locator('td').nth(columns.indexOf(column)).textContent();
    assert.match(await page.textContent('#content h1'), /1 error, 0 warnings/);
    assert.equal(await cell('POST /shows', 'overlap'), 'E');
    assert.equal(await cell('POST /shows', 'transient error'), '✓');
    assert.equal(await cell('GET /<b>', 'overlap'), '–');
    assert.match(await cell('GET /<b>', 'coverage'), /^not triedNo test reaches it/);
    assert.doesNotMatch(await page.locator('#content > .lines').last().textContent(), /GET \/<b>/);
}));

test('a table with twenty faults and long texts fits 1,400 pixels', () => inPage(report, async page => {
    await page.setViewportSize({ width: 1400, height: 900 });
    await page.locator('.routes tr').evaluateAll(rows => rows.forEach(row => {
        const cells = [...row.children], widest = cells.find(cell => cell.querySelector('a')) ?? cells[1];
        for (let count = cells.length - 2; count < 20; count++) widest.after(widest.cloneNode(true));
        row.querySelector('td')?.append('/a'.repeat(60));
        cells.at(-1).append(' finished pass 1 of 4, with a concurrent duplicate and a failure at each call');
    }));
    assert.ok(await page.locator('html').evaluate(root => root.scrollWidth <= root.clientWidth));
}));

test('the report of tests opens with its findings, and says what each rests on', () => inPage(report, async page => {
    assert.deepEqual(await textsOf(page, '#content h2'), ['witnessed error 1', 'Routes and faults', 'What was checked']);
    const card = await page.textContent('h2 + .card');
    assert.match(card, /lost update.*read at BoxOffice.cs:13, write at BoxOffice.cs:\d+Shows 1 .* → 99; in sequence 98Repair: /);
    await page.click('.card a');
    await page.locator('.sequence').waitFor();
}));

test('a finding shows its requests, the rows that differ, and its code', () => inPage(report, async page => {
    await page.click('.routes a');
    await page.locator('.sequence').waitFor();
    assert.deepEqual(await textsOf(page, '.lane strong'), ['client', 'first request', 'second request', 'sqlite']);
    assert.deepEqual(await textsOf(page, '.rows td'), ['Shows 1', 'FreeSeats', '100 → 99', '100 → 98']);
    const drawings = (await textsOf(page, '.drawing')).join('\n');
    assert.match(drawings, /^POST \/shows\/1\/.*SELECT.*is delayed.*POST.*SELECT.*UPDATE.*200.*UPDATE.*200$/s);
    const marked = (await textsOf(page, '.marked')).join('\n');
    assert.match(marked, /FindAsync\(id\).*SaveChangesAsync.*app.MapPost/s);
    assert.doesNotMatch(marked, /app.Use/);
    assert.match((await textsOf(page, '.source')).join(), /Authorize\(Roles = "Admin"\)/);
    assert.match((await textsOf(page, '.command')).join('\n'), /Paste it into .*Trials.RunAsync\("POST \/shows.*; \/\*.*\*\/Copy$/s);
    assert.match(await page.textContent('#content'), /<img src=x/);
    assert.ok(await page.locator('html').evaluate(root => root.scrollWidth <= root.clientWidth));
}));

test('a file name that wraps does not split its line number', () => inPage(report, async page => {
    await page.click('.routes a');
    const place = page.locator('.place').first();
    const linesOfNumber = await place.evaluate(button => {
        button.style.width = '20px';
        const range = button.ownerDocument.createRange();
        range.selectNodeContents(button.querySelector('.line-number'));
        return range.getClientRects().length;
    });
    assert.match(await place.textContent(), /^BoxOffice.cs:13/);
    assert.equal(linesOfNumber, 1);
}));

test('the threads of a finding are one click deeper, and the way back works', () => inPage(replay, async page => {
    for (const leave of [() => page.click('text=Back to the finding'), () => page.goBack()]) {
        await page.click('text=Threads and events');
        await page.locator('#page').waitFor();
        assert.ok((await textsOf(page, '#machine option')).includes('thread A'));
        await leave();
        await page.locator('.sequence').waitFor();
    }
}));
