import { breakable, element, linkTo, namesLine, tableOf } from './dom.js';
import { explanationLine, valuesLine } from './finding.js';

/** The findings, the table of routes and faults, and what was not checked. @param {import('./data.js').SuiteData} suite */
export function summaryView({ summary: [totals, ...notes], lists, findings, faults, routes }) {
    const rows = routes.map(route => [
        element('span', '', ...breakable(route.name)), ...faults.map(fault => outcomeOf(route, fault)), coverageOf(route),
    ]);
    const legend = '✓ passed, E error, W warning, M minor, I in a package, A accepted. A letter leads to its finding. “–” means that '
        + 'the fault was not tried on the route, and “?” that a trial could not be judged or confirmed.';
    const table = [
        element('h2', '', 'Routes and faults'),
        tableOf('routes', ['route', ...faults.map(fault => element('span', '', fault)), 'coverage'], rows), element('p', 'quiet', legend),
    ];

    // Without these lines at the top, a search that has proved nothing would look like a pass.
    const caveats = notes.filter(note => /^(Inconclusive|Incomplete)\b/.test(note));
    const scope = notes.filter(note => !caveats.includes(note));
    const untried = routes.filter(route => route.isUntried).map(route => route.name);
    const label = `Without any trial (${untried.length} ${untried.length === 1 ? 'route' : 'routes'})`;
    return [
        element('h1', '', totals),
        ...caveats.map(note => element('p', 'lines undecided', note)),
        ...untried.length > 0 ? [element('div', 'undecided', namesLine({ label, names: untried }))] : [],
        ...groupsOf(findings).flatMap(group => [group.heading, ...group.findings.map(cardOf)]),
        ...routes.length > 0 ? table : [],
        ...scope.length > 0 ? [element('h2', '', 'What was checked'), element('p', 'lines', scope.join('\n'))] : [],
        ...lists.map(namesLine),
    ];
}

/** Groups findings by their rank, and errors also by what they rest on. @param {import('./data.js').Finding[]} all */
export function groupsOf(all) {
    return [...new Set(all.map(labelOf))].map(label => {
        const findings = all.filter(finding => labelOf(finding) === label);
        return { heading: element('h2', '', element('span', `state ${findings[0].rank}`, label), ` ${findings.length}`), findings };
    });
}

/** @param {import('./data.js').Finding} finding */
function labelOf({ rank, basis }) {
    if (rank !== 'error' || !basis) return rank;
    return basis.isWitnessed ? 'witnessed error' : 'error with an assumption';
}

/** @param {import('./data.js').Finding} finding */
function cardOf(finding) {
    const { id, rank, title, place, basis, repair, sameColumn } = finding;
    const lines = [
        ...sameColumn.map(other => `Same column: ${other}`),
        ...basis && !(basis.isWitnessed && finding.values) ? [`${basis.isWitnessed ? 'Witnessed' : 'Assumption'}: ${basis.sentence}`] : [],
        ...repair ? [`Repair: ${repair}`] : [],
    ];
    const heading = element('header', '', linkTo(id, '', ...breakable(title)), element('span', 'quiet', place ?? ''));
    return element('section', 'card', heading, ...valuesLine(finding), ...rank === 'error' ? lines.map(explanationLine) : []);
}

/** @param {import('./data.js').Route} route @param {string} fault */
function outcomeOf(route, fault) {
    const cell = route.cells.find(one => one.fault === fault);
    if (!cell) return element('span', 'quiet', '–');

    // A word in each of twenty columns would not fit a screen.
    const mark = cell.finding ? linkTo(cell.finding, `state ${cell.state}`, cell.state[0].toUpperCase())
        : element('span', cell.state, cell.state === 'passed' ? '✓' : '?');
    mark.title = `${fault}: ${cell.state}`;
    return mark;
}

/** @param {import('./data.js').Route} route */
function coverageOf({ state, scope, gaps, isUntried }) {
    const lines = [...scope, ...gaps].map(line => element('p', '', line));
    if (isUntried) return element('div', '', element('strong', 'state warning', state), ...lines);
    return lines.length === 0 ? state : element('details', '', element('summary', '', state), ...lines);
}
