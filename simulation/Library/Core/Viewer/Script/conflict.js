import { element, jumpButton, seconds } from './dom.js';

/**
 * Draws each operation as an interval. Only the order of calls and answers matters for linearizability, so they are evenly spaced.
 * @param {HTMLElement} box @param {import('./data.js').ConflictData} table @param {string} explanation @param {string[]} strings
 * @param {(event: number, at: number) => void} select
 */
export function showConflict(box, table, explanation, strings, select) {
    // Events also order the calls and answers of one instant.
    const hasEvents = table.beginEvent.every((event, i) => event > 0 && (table.end[i] < 0 || table.endEvent[i] >= event));
    const [calls, answers] = hasEvents ? [table.beginEvent, table.endEvent] : [table.begin, table.end];
    const moments = [...new Set([...calls, ...answers.filter((_, i) => table.end[i] >= 0)])].sort((a, b) => a - b);
    const percent = (/** @type {number} */ at) => 100 * moments.indexOf(at) / moments.length;
    const rows = table.begin.map((begin, i) => {
        const end = table.end[i], isOpen = end < 0;
        const interval = element('span', isOpen ? 'open' : '');
        interval.style.left = `${percent(calls[i])}%`;
        interval.style.width = `max(4px, ${(isOpen ? 100 : percent(answers[i])) - percent(calls[i])}%)`;
        const times = isOpen ? `from ${seconds(begin)} s, no answer` : `${seconds(begin)} to ${seconds(end)} s`;
        const text = element('span', '', `${strings[table.client[i]]}: ${strings[table.text[i]]} `, element('span', 'time', times));
        const row = jumpButton(
            () => select(table.endEvent[i] || table.beginEvent[i], isOpen ? begin : end), text, element('span', 'track', interval));
        row.classList.add('operation', ...(table.impossible[i] ? ['impossible'] : []));
        return row;
    });
    box.replaceChildren(element('h2', '', 'No order of these operations explains the red one'), ...rows, element('p', '', explanation));
}
