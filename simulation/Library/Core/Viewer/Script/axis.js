import { clamp } from './dom.js';

/** Returns the first index whose value is at least `value`, or the length. @param {ArrayLike<number>} sorted @param {number} value */
export function lowerBound(sorted, value) {
    let low = 0, high = sorted.length;
    while (low < high) {
        const middle = (low + high) >> 1;
        if (sorted[middle] < value) low = middle + 1; else high = middle;
    }
    return low;
}

/** Gives each event a position. Event numbers may have fractions, which stand for moments between two events. */
export class Axis {
    /** @param {Float64Array} positions Ascending, by event number. Index 0 is the beginning of the run. */
    constructor(positions) {
        this.positions = positions;
        this.last = positions.length - 1;
        this.length = positions[this.last] || 1;
    }

    /** @param {number} event */
    positionOf(event) {
        const before = clamp(Math.floor(event), 0, this.last), after = Math.min(before + 1, this.last);
        return this.positions[before] + (this.positions[after] - this.positions[before]) * clamp(event - before, 0, 1);
    }

    /** @param {number} position */
    eventAt(position) {
        const after = lowerBound(this.positions, position);
        if (after === 0 || after > this.last) return Math.min(after, this.last);
        return after - (this.positions[after] - position) / (this.positions[after] - this.positions[after - 1]);
    }
}
