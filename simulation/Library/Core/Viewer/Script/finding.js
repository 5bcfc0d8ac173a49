import { breakable, commandBlock, element, linkTo, namesLine, tableOf } from './dom.js';
import { sequenceDiagram } from './sequence.js';

/** @param {import('./data.js').Finding} finding */
export function findingView(finding) {
    const { id, rank, steps, rows, sources, command, threads } = finding;
    /** @type {HTMLElement[]} */
    const parts = [element('h1', '', element('span', `state ${rank}`, rank), ' ', ...breakable(finding.title))];
    parts.push(...valuesLine(finding), ...finding.explanation.map(explanationLine));
    if (finding.also.length > 0) parts.push(namesLine({ label: 'Also', names: finding.also }));
    if (rows) parts.push(element('h2', '', 'Rows that differ'), ...differingRows(rows));
    if (steps.length > 0 || threads) {
        parts.push(element('h2', '', 'What happened', threads ? linkTo(`${id}/threads`, 'deeper', 'Threads and events') : ''));
        parts.push(sequenceDiagram(steps, showSourceOf));
    }
    parts.push(...commandBlock('Reproduce', command));
    if (command && !threads) parts.push(element('p', 'quiet', 'Add --picture run.html to see the threads of this run.'));
    parts.push(...commandBlock('Regression test', finding.test));
    parts.push(...finding.testObstacles.map(sentence => element('p', 'quiet', sentence)));
    if (sources.length > 0) parts.push(element('h2', '', 'Your code'), ...sources.map(excerptView));
    return parts;
}

/** @param {import('./data.js').Finding} finding */
export function valuesLine({ values }) {
    return values ? [element('p', 'values', values)] : [];
}

/** @param {string} line */
export function explanationLine(line) {
    const label = /^[A-Z][a-z]+( column)?:/.exec(line)?.[0] ?? '';
    return element('p', 'lines', element('strong', '', label), line.slice(label.length));
}

/** @param {import('./data.js').RowTable} table */
function differingRows({ actual, expected, rows, omitted }) {
    const cells = rows.map((row, i) => [row.name === rows[i - 1]?.name ? '' : row.name, row.column, row.actual, row.expected]);
    return [tableOf('rows', ['Row', 'Column', actual, expected], cells), element('p', 'quiet', omitted > 0 ? `and ${omitted} more` : '')];
}

/** @param {import('./data.js').Excerpt} excerpt */
function excerptView({ path, lines }) {
    const rows = lines.map(({ number, parts, steps }, i) => {
        const marks = element('span', 'marks', ...(steps ?? []).map(step => element('span', `mark of-step-${step}`, String(step))));
        const row = element('div', steps ? 'marked' : '', element('span', 'quiet', String(number)), element('pre', '', ...parts), marks);
        row.classList.toggle('after-gap', i > 0 && lines[i - 1].number !== number - 1);
        return row;
    });
    const caption = lines.length > 0 ? path : `${path} has changed since it was built.`;
    return element('figure', 'source', element('figcaption', '', caption), ...rows);
}

/** @param {number} step */
function showSourceOf(step) {
    document.querySelector(`.of-step-${step}`)?.scrollIntoView({ block: 'center' });
}
