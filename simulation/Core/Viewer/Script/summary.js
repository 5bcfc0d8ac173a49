import { breakable, element, linkTo, tableOf } from './dom.js';

/** The totals, the table of routes and faults, and what was not checked. @param {import('./data.js').SuiteData} suite */
export function summaryView({ summary: [totals, ...notes], faults, routes }) {
    const rows = routes.map(route => [
        element('span', '', ...breakable(route.name)), ...faults.map(fault => outcomeOf(route, fault)), coverageOf(route),
    ]);
    const legend = 'A rank leads to its finding. “–” means that the fault was not tried on the route, and “undecided” that a trial '
        + 'could not be judged or confirmed.';
    const table = [
        element('h2', '', 'Routes and faults'), tableOf('routes', ['route', ...faults, 'coverage'], rows), element('p', 'quiet', legend),
    ];
    return [element('h1', '', totals), element('p', 'lines', notes.join('\n')), ...routes.length > 0 ? table : []];
}

/** @param {import('./data.js').Route} route @param {string} fault */
function outcomeOf(route, fault) {
    const cell = route.cells.find(one => one.fault === fault);
    if (!cell) return element('span', 'quiet', '–');
    return cell.finding ? linkTo(cell.finding, `state ${cell.state}`, cell.state) : element('span', cell.state, cell.state);
}

/** @param {import('./data.js').Route} route */
function coverageOf({ state, scope, gaps }) {
    const lines = [...scope, ...gaps].map(line => element('p', '', line));
    return lines.length === 0 ? state : element('details', '', element('summary', '', state), ...lines);
}
