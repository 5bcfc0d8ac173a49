import { eventButton } from './details.js';
import { breakable, byId, commandBlock, element, jumpButton, seconds } from './dom.js';
import { categoryOf } from './lanes.js';

const MILESTONES_MAX = 200;
const VERDICT_LINES_MAX = 10;

/** Folds stack frames and the output of programs, so that the story stays in view. @param {string} verdict */
function showVerdict(verdict) {
    const lines = verdict.split('\n'), isDetail = (/** @type {string} */ line = '') => /^\s+(at |--- |[\d.]+ \S+ \|)/.test(line);
    const brief = lines.filter((line, i) => !isDetail(line) && !(i > 0 && line.endsWith(':') && isDetail(lines[i + 1])))
        .slice(0, VERDICT_LINES_MAX);
    byId('verdict').append(...breakable(brief.join('\n')));
    byId('whole-verdict').append(element('pre', '', ...breakable(verdict)));
    byId('whole-verdict').hidden = brief.length === lines.length;
}

/**
 * Shows the verdict and the story. Returns a function that highlights the line of an event.
 * @param {import('./data.js').PageData} page @param {import('./run.js').Run} run @param {(event: number) => void} select
 */
export function showReport(page, run, select) {
    byId('title').append(...breakable(run.title));
    byId('heading').append(...breakable(page.strings[page.heading]));
    byId('heading').classList.toggle('failed', page.run.failed);
    showVerdict(page.strings[page.verdict]);
    byId('faults').textContent = page.strings[page.faults];
    byId('repeat').append(...commandBlock('Reproduce', run.repeat));
    byId('story').style.setProperty('--time-width', `${seconds(run.at(run.count)).length - 0.5}ch`);
    const lines = run.story.map(({ event, at, text }, i) => {
        const button = jumpButton(
            () => select(event), element('span', 'number', `${i + 1}.`), element('span', 'time', seconds(at)),
            element('span', '', ...breakable(text)));
        button.classList.toggle('start', event === run.start);
        button.classList.toggle('deciding', run.deciding > 0 && event === run.deciding);
        return { event, button };
    });
    if (run.story.length === 0) {
        for (let event = 1; event <= run.count && lines.length < MILESTONES_MAX; event++) {
            if (run.kind(event) !== 'phase' && !['fault', 'red'].includes(categoryOf(run, event))) continue;
            lines.push({ event, button: eventButton(run, event, select) });
        }
        byId('story-heading').textContent = lines.length < MILESTONES_MAX ? 'Phases and faults' : 'The first phases and faults';
        byId('story-heading').hidden = lines.length === 0;
    }

    byId('story').append(...lines.map(({ button }) => element('li', '', button)));
    return (/** @type {number} */ selected) => lines.forEach(({ event, button }) => button.ariaCurrent = String(event === selected));
}
