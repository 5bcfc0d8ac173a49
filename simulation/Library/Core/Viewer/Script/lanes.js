// What the overview and the close view both draw: the names of the machines, their bands, and a mark for each event.

/** @import { Run, Band } from './run.js' */
/** @import { Surface } from './surface.js' */

/**
 * @typedef {object} Frame Where things are on a surface.
 * @property {number} left The beginning of the lanes, after the names.
 * @property {number} right
 * @property {number} barHeight
 * @property {(event: number) => number} x
 * @property {(lane: number) => number} top
 * @property {(lane: number) => number} y The middle of a lane's bar.
 */

export const RULER_HEIGHT = 18;
export const RIGHT_MARGIN = 12;
const NAME_WIDTH_MAX = 180;
const MARK_DISTANCE = { other: 2, life: 2, client: 8, fault: 11, red: 0 };
const BAND_LAYERS = ['partition', 'up', 'down', 'leader', 'paused'];
const LIFE_KINDS = new Set(['boot', 'stop', 'exit', 'resume', 'phase', 'role', 'partition']);
const FAULT_KINDS = new Set(['FAULT', 'crash', 'abort', 'power-loss', 'pause', 'disk-loss', 'wipe', 'clock-jump', 'clock-drift']);

/** @param {Run} run @param {number} event */
export function isFault(run, event) {
    return FAULT_KINDS.has(run.kind(event)) && !run.routine[event];
}

/** @param {Run} run @param {number} event @returns {'red' | 'fault' | 'client' | 'life' | 'other'} */
export function categoryOf(run, event) {
    const kind = run.kind(event);
    if (kind === 'VIOLATION') return 'red';
    if (isFault(run, event)) return event === run.deciding ? 'red' : 'fault';
    return kind === 'operation' || kind === 'step' ? 'client' : LIFE_KINDS.has(kind) ? 'life' : 'other';
}

/** @param {Surface} surface @param {Run} run */
export function namesWidth(surface, run) {
    return Math.ceil(Math.min(NAME_WIDTH_MAX, Math.max(0, ...run.machines.map(name => surface.measure(name))))) + 22;
}

/** Covers what was drawn to the left of the lanes. @param {Surface} surface @param {Run} run @param {Frame} frame */
export function drawNames(surface, run, frame) {
    surface.setBold(false);
    surface.rectangle('back', 0, RULER_HEIGHT, frame.left - 6, frame.top(run.machines.length) - RULER_HEIGHT);
    run.machines.forEach((name, lane) => {
        let shown = name;
        for (let kept = 20; surface.measure(shown) > NAME_WIDTH_MAX; kept--) shown = `${name.slice(0, kept)}…${name.slice(-kept)}`;
        surface.text('text', shown, 10, frame.y(lane));
    });
}

/** Returns the bands that are visible, with their ends in pixels. @param {Surface} surface @param {Run} run @param {Frame} frame */
export function drawBands(surface, run, frame) {
    const visible = run.bands
        .map(band => ({ ...band, left: Math.max(frame.left, frame.x(band.from)), right: Math.min(frame.right, frame.x(band.to)) }))
        .filter(band => band.left <= band.right);
    for (const layer of BAND_LAYERS) {
        for (const { kind, lane, left, right } of visible) {
            if (kind !== layer) continue;
            const y = frame.y(lane), width = Math.max(1, right - left);
            if (kind === 'partition') surface.rectangle(kind, left, frame.top(lane), width, frame.top(lane + 1) - frame.top(lane));
            else if (kind === 'down') surface.line('quiet', [[left, y], [right, y]], { dashed: true });
            else surface.rectangle(kind, left, y - frame.barHeight / 2, width, frame.barHeight);
        }
    }
    return visible;
}

/**
 * Marks the events from `first` to `last`. A mark that would overlap the previous one of its category is dropped.
 * @param {Surface} surface @param {Run} run @param {Frame} frame @param {number} first @param {number} last
 * @param {(event: number) => boolean} isShown
 */
export function drawMarks(surface, run, frame, first, last, isShown) {
    /** @type {Record<string, number[][]>} The marked events of each category and lane. */
    const layers = Object.fromEntries(Object.keys(MARK_DISTANCE).map(category => [category, run.machines.map(() => [])]));
    for (let event = first; event <= last; event++) {
        if (!isShown(event)) continue;
        const category = categoryOf(run, event), marked = layers[category][run.lane(event)], previous = marked.at(-1);
        if (!previous || frame.x(event) - frame.x(previous) >= MARK_DISTANCE[category]) marked.push(event);
    }
    for (const [category, lanes] of Object.entries(layers)) {
        for (const event of lanes.flat()) {
            const x = frame.x(event), y = frame.y(run.lane(event));
            if (category === 'other') surface.rectangle('message', x - 0.5, y - 2, 1, 4);
            else if (category === 'life') surface.rectangle('text', x - 0.75, y - 4, 1.5, 8);
            else if (category === 'client') surface.polygon(category, [[x, y - 4], [x + 4, y], [x, y + 4], [x - 4, y]]);
            else surface.polygon(category, [[x, y - 6], [x + 5.5, y + 4], [x - 5.5, y + 4]]);
        }
    }
}

/** @param {Surface} surface @param {Run} run @param {Frame} frame @param {string} colour @param {number} event */
export function drawMoment(surface, run, frame, colour, event) {
    const x = frame.x(event);
    if (run.has(event)) surface.line(colour, [[x, RULER_HEIGHT], [x, frame.top(run.machines.length)]], { width: 1.5 });
}

/** Writes a label on the ruler if there is room. @param {Surface} surface @param {Frame} frame @param {string} text @param {number} x */
export function drawTick(surface, frame, text, x) {
    const right = x + 4 + surface.measure(text);
    if (right > frame.right + RIGHT_MARGIN || !surface.take({ left: x, right, top: 0, bottom: RULER_HEIGHT })) return;
    surface.rectangle('line', x, 3, 1, RULER_HEIGHT - 3);
    surface.text('quiet', text, x + 4, RULER_HEIGHT / 2);
}
