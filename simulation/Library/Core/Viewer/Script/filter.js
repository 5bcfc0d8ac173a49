import { seconds } from './dom.js';
import { isFault } from './lanes.js';

/** @typedef {{query: string, machine: string, kind: string, routine: boolean}} Filter */

/**
 * Returns the events that match, and the number of routine events that would match too. Each word of the query must occur in an
 * event's machine, kind, text, task or messages, or begin its time. The query `#12` finds event 12, and the events with that ID.
 * @param {import('./run.js').Run} run @param {Filter} filter
 */
export function applyFilter(run, { query, machine, kind, routine }) {
    const number = Number(/^\s*#(\d+)\s*$/.exec(query)?.[1]);
    const words = query.toLowerCase().split(/\s+/).filter(Boolean).map(word => matcherOf(run, word)), events = [];
    let hidden = 0;
    for (let event = 1; event <= run.count; event++) {
        if (event === number) events.push(event);
        if (event === number || (machine && run.machine(event) !== machine) || (kind && run.kind(event) !== kind)) continue;
        const text = words.length > 0 ? searchText(run, event) : '';
        if (!words.every(matches => matches(text, event))) continue;
        if (routine || !run.routine[event]) events.push(event); else hidden++;
    }
    return { events, hidden };
}

/** @param {import('./run.js').Run} run @param {string} word @returns {(text: string, event: number) => boolean} */
function matcherOf(run, word) {
    if (/^#\d+$/.test(word)) {
        const id = new RegExp(`${word}(?!\\d)`);
        return text => id.test(text);
    }

    // The list shows a time with six digits, and the story rounds it to three.
    const isTime = /^\d+\.\d*$/.test(word);
    return (text, event) => text.includes(word)
        || (isTime && (seconds(run.at(event), 6).startsWith(word) || seconds(run.at(event)) === word));
}

/** @param {import('./run.js').Run} run @param {number} event */
function searchText(run, event) {
    const messages = run.messagesOf(event), details = messages.map(message => message.detail).join(' ');
    const kind = `${run.kind(event)}${isFault(run, event) ? ' fault' : ''}`;
    return `${run.machine(event)} ${kind} ${run.recorded(event)} ${run.task(event)} ${run.summary(event)} ${details}`.toLowerCase();
}
