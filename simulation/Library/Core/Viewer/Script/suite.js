// The address selects the view: nothing for the summary, `#id` for a finding, and `#id/threads` for the timeline of its run.

import { decode } from './data.js';
import { breakable, byId, element, linkTo } from './dom.js';
import { findingView } from './finding.js';
import { groupsOf, summaryView } from './summary.js';
import { openRun } from './viewer.js';

/** The summary as the reader has left it. @type {{parts?: HTMLElement[], top: number, isShown: boolean}} */
const keptSummary = { top: 0, isShown: false };

/** @param {import('./data.js').SuiteData} suite */
export async function openSuite(suite) {
    const navigation = byId('findings');
    navigation.hidden = suite.summary.length === 0;
    navigation.append(element('p', 'quiet', ...breakable(suite.title)), linkTo('', '', 'Summary'));
    for (const { heading, findings } of groupsOf(suite.findings)) {
        navigation.append(heading, ...findings.map(finding => linkTo(finding.id, '', ...breakable(finding.title))));
    }

    // The browser would restore a position before the view has changed.
    history.scrollRestoration = 'manual';

    // The viewer of a run fills the document only once.
    addEventListener('hashchange', () => byId('page').hidden ? showAddress(suite) : location.reload());
    await showAddress(suite);
}

/** @param {import('./data.js').SuiteData} suite */
async function showAddress(suite) {
    const [id, part] = location.hash.slice(1).split('/');
    const finding = suite.findings.find(one => one.id === id || suite.summary.length === 0);
    if (keptSummary.isShown) keptSummary.top = scrollY;
    keptSummary.isShown = !finding;
    if (part === 'threads' && finding?.threads) {
        const run = await decode(finding.threads);
        byId('suite').hidden = true;
        byId('back').replaceWith(linkTo(finding.id, '', ...byId('back').childNodes));
        openRun(run);
        return;
    }

    byId('suite').hidden = false;
    byId('content').replaceChildren(...finding ? findingView(finding) : (keptSummary.parts ??= summaryView(suite)));
    byId('content').focus({ preventScroll: true });
    scrollTo(0, finding ? 0 : keptSummary.top);
    for (const link of byId('findings').querySelectorAll('a')) link.ariaCurrent = String(link.hash.slice(1) === (finding?.id ?? ''));
}
