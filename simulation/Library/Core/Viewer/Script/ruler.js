import { seconds } from './dom.js';
import { drawTick } from './lanes.js';

const TICK_DISTANCE = 110;

/**
 * Labels an axis that is not to scale with the times of events, or with their numbers where no time has passed.
 * @param {import('./surface.js').Surface} surface @param {import('./run.js').Run} run @param {import('./lanes.js').Frame} frame
 * @param {(x: number) => number} eventAt
 */
export function drawEventRuler(surface, run, frame, eventAt) {
    const digits = run.at(eventAt(frame.right)) - run.at(eventAt(frame.left)) < 5e5 ? 6 : 3;
    let previous = '';
    for (let x = frame.left; x < frame.right && run.count > 0; x += TICK_DISTANCE) {
        const event = Math.max(1, Math.ceil(eventAt(x))), time = `${seconds(run.at(event), digits)} s`;
        if (frame.x(event) >= frame.left) drawTick(surface, frame, time === previous ? `#${event}` : time, frame.x(event));
        previous = time;
    }
}

/**
 * Labels an axis that is to scale with round times.
 * @param {import('./surface.js').Surface} surface @param {import('./lanes.js').Frame} frame @param {number} duration
 */
export function drawTimeRuler(surface, frame, duration) {
    const width = frame.right - frame.left, wanted = duration * TICK_DISTANCE / Math.max(TICK_DISTANCE, width) / 1.5;
    const power = Math.floor(Math.log10(wanted));
    const step = ([1, 2, 5].find(factor => factor * 10 ** power >= wanted) ?? 10) * 10 ** power;
    for (let at = 0; at <= duration; at += step) {
        drawTick(surface, frame, `${Number(seconds(at, 7))} s`, frame.left + width * at / duration);
    }
}
