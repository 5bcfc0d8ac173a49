// The diagram consists of ordinary elements, so that long statements wrap, and can be searched and copied.

import { element } from './dom.js';

const LANE_ROLES = ['client', 'host', 'replica', 'thread', 'server'];
const LANE_COLORS = ['--accent', '--span', '--client'];

/** @typedef {import('./data.js').Lane & {center: number, color: string}} PlacedLane `center` is in percent of the width. */

/** @param {import('./data.js').Step[]} steps @param {(step: number) => void} showSource */
export function sequenceDiagram(steps, showSource) {
    const lanes = placeLanes(steps);
    const heads = [...lanes.values()].map(({ name, role, color }) => {
        const head = element('div', 'lane', element('strong', '', name), ['client', 'thread'].includes(role) ? '' : role);
        head.style.color = color;
        return head;
    });
    const rows = steps.map((step, i) => {
        const place = element('button', 'place', ...withWholeLineNumbers(step.place ?? ''));
        place.title = step.frames ?? '';
        place.addEventListener('click', () => showSource(i + 1));
        const lifelines = [...lanes.values()].map(lane => indented(element('span', 'lifeline'), lane.center));
        const drawing = element('div', 'drawing', ...lifelines, ...drawStep(step, lanes));
        return element('li', '', element('span', 'mark', String(i + 1)), drawing, step.place ? place : '');
    });
    return element('div', 'sequence', element('header', '', element('div', '', ...heads)), element('ol', '', ...rows));
}

/** A long file name wraps anywhere, but a break inside `:139` would read as line 1. @param {string} place */
function withWholeLineNumbers(place) {
    return place.split(/(:\d+)/).map((part, i) => (i % 2 === 1 ? element('span', 'line-number', part) : part));
}

/** @param {?import('./data.js').Lane} lane */
function laneKey(lane) {
    return JSON.stringify(lane);
}

/** @param {import('./data.js').Step[]} steps @returns {Map<string, PlacedLane>} */
function placeLanes(steps) {
    const used = steps.flatMap(({ from, to }) => [from ?? [], to ?? []].flat());
    const lanes = [...new Map(used.map(lane => [laneKey(lane), lane])).values()]
        .sort((one, other) => LANE_ROLES.indexOf(one.role) - LANE_ROLES.indexOf(other.role));
    const actors = lanes.filter(lane => lane.role !== 'client' && lane.role !== 'server');
    return new Map(lanes.map((lane, i) => {
        const color = actors.includes(lane) ? `var(${LANE_COLORS[actors.indexOf(lane) % LANE_COLORS.length]})` : '';
        return [laneKey(lane), { ...lane, center: 100 * (i + 0.5) / lanes.length, color }];
    }));
}

/** @param {import('./data.js').Step} step @param {Map<string, PlacedLane>} lanes */
function drawStep(step, lanes) {
    const from = lanes.get(laneKey(step.from)), to = lanes.get(laneKey(step.to));
    const outcome = `${step.isLost ? 'lost' : ''} ${step.isError || step.isLost ? 'failed' : ''}`;
    if (!from) return [element('p', `band ${step.isFault ? 'injected' : outcome}`, step.text)];
    if (!to) {
        const note = element('p', 'action', step.text), width = 100 / lanes.size;
        Object.assign(note.style, { width: `${width}%`, borderColor: from.color });
        return [indented(note, from.center - width / 2)];
    }

    if (step.answer === null) return [drawMessage(step.text, from, to, `${step.isAnswer ? 'answer' : ''} ${outcome}`)];
    return [drawMessage(step.text, from, to, ''), drawMessage(step.answer, to, from, `answer ${outcome}`)];
}

/** @param {string} text @param {PlacedLane} from @param {PlacedLane} to @param {string} className */
function drawMessage(text, from, to, className) {
    const left = Math.min(from.center, to.center);
    const arrow = indented(element('div', `arrow ${to.center < from.center ? 'leftward' : ''}`), left);
    arrow.style.width = `${Math.abs(to.center - from.center)}%`;
    const message = element('div', `message ${className}`, indented(element('pre', '', element('span', '', text)), left), arrow);
    message.style.setProperty('--actor', from.color || to.color);
    return message;
}

/** @param {HTMLElement} part @param {number} percent */
function indented(part, percent) {
    part.style.marginLeft = `${percent}%`;
    return part;
}
