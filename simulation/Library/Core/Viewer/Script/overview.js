import { clamp } from './dom.js';
import { RIGHT_MARGIN, RULER_HEIGHT, categoryOf, drawBands, drawMarks, drawMoment, drawNames, namesWidth } from './lanes.js';
import { drawEventRuler, drawTimeRuler } from './ruler.js';
import { Surface } from './surface.js';

const SCALE_TICKS_MIN = 1e4;

/** A lane for each machine over the whole run, with the interval that the close view shows. */
export class Overview {
    /**
     * @param {HTMLElement} canvas @param {import('./run.js').Run} run @param {import('./zoom.js').Zoom} zoom
     * @param {(event: number) => void} moved Receives the first event of the interval that the user has chosen.
     */
    constructor(canvas, run, zoom, moved) {
        this.surface = new Surface(canvas);
        this.run = run;
        this.zoom = zoom;
        this.left = 0;
        /** @type {ImageData | null} */ this.lanes = null;

        // If nearly everything happens in one moment, as in many tests, a scale of time would show a single line.
        this.isToScale = run.at(run.count * 0.95) - run.at(run.count * 0.05) > Math.max(run.at(run.count) / 50, SCALE_TICKS_MIN);
        this.axis = this.isToScale ? run.time : run.order;

        let pressed = 0;
        canvas.addEventListener('pointerdown', event => {
            canvas.setPointerCapture(event.pointerId);
            pressed = event.offsetX;
            zoom.centre(this.#positionAt(pressed));
        });
        canvas.addEventListener('pointermove', event => {
            if (!canvas.hasPointerCapture(event.pointerId) || Math.abs(event.offsetX - pressed) < 4) return;
            zoom.show(this.#positionAt(Math.min(pressed, event.offsetX)), this.#positionAt(Math.max(pressed, event.offsetX)));
        });
        canvas.addEventListener('pointerup', () => moved(Math.ceil(run.order.eventAt(zoom.from))));
    }

    /** @param {boolean} isStale Whether the size or the colours have changed. Otherwise only the interval is drawn again. */
    draw(isStale) {
        const { surface, run, zoom } = this;
        const laneHeight = run.machines.length > 8 ? 13 : 17, height = RULER_HEIGHT + run.machines.length * laneHeight + 4;
        if (isStale || !this.lanes) {
            surface.begin(height);
            if (surface.width === 0) return;
            this.left = namesWidth(surface, run);
            this.#drawLanes(this.#frame(laneHeight));
            this.lanes = surface.pen.getImageData(0, 0, surface.canvas.width, surface.canvas.height);
        }

        surface.pen.putImageData(this.lanes, 0, 0);
        const frame = this.#frame(laneHeight);
        const left = frame.x(run.order.eventAt(zoom.from)) - 2, right = frame.x(run.order.eventAt(zoom.to)) + 2;
        const top = RULER_HEIGHT - 1, bottom = height - 2;
        surface.pen.globalAlpha = 0.1;
        surface.rectangle('accent', left, top, right - left, bottom - top);
        surface.pen.globalAlpha = 1;
        surface.line('accent', [[left, top], [right, top], [right, bottom], [left, bottom], [left, top]]);
    }

    /** @param {import('./lanes.js').Frame} frame */
    #drawLanes(frame) {
        const { surface, run } = this;
        if (this.isToScale) drawTimeRuler(surface, frame, run.time.length);
        else drawEventRuler(surface, run, frame, x => this.#eventAt(x));
        drawNames(surface, run, frame);
        const bands = drawBands(surface, run, frame);
        const isShown = (/** @type {number} */ event) => !run.routine[event]
            && (categoryOf(run, event) !== 'other' || run.kind(event) === 'send' || run.storyNumbers.has(event));
        drawMarks(surface, run, frame, 1, run.count, isShown);
        const leaders = bands.filter(({ kind }) => kind === 'leader');
        for (const band of leaders) surface.rectangle('leader', band.left, frame.y(band.lane) - 6, band.right - band.left, 12);
        drawMarks(surface, run, frame, 1, run.count, event => {
            if (!['fault', 'red'].includes(categoryOf(run, event))) return false;
            const x = frame.x(event), y = frame.y(run.lane(event));
            surface.taken.push({ left: x - 3, right: x + 3, top: y - 1, bottom: y + 1 });
            return true;
        });
        for (const band of leaders) this.#labelLeader(band, frame.y(band.lane));
        drawMoment(surface, run, frame, 'red', run.violation);
    }

    /** Writes the term into its band, between the faults. @param {{text: string, left: number, right: number}} band @param {number} y */
    #labelLeader(band, y) {
        for (const text of [band.text, band.text.replace(/^.*, /, '')]) {
            const width = this.surface.measure(text);
            for (let left = band.left + 4; left + width + 2 < band.right; left += 8) {
                if (!this.surface.take({ left, right: left + width, top: y - 1, bottom: y + 1 })) continue;
                this.surface.text('back', text, left, y + 0.5);
                return;
            }
        }
    }

    /** @param {number} laneHeight @returns {import('./lanes.js').Frame} */
    #frame(laneHeight) {
        const { left, axis } = this, right = this.surface.width - RIGHT_MARGIN;
        const top = (/** @type {number} */ lane) => RULER_HEIGHT + lane * laneHeight;
        const x = (/** @type {number} */ event) => left + (right - left) * axis.positionOf(event) / axis.length;
        return { left, right, barHeight: 7, x, top, y: lane => top(lane) + laneHeight / 2 };
    }

    /** @param {number} x */
    #eventAt(x) {
        const share = clamp((x - this.left) / (this.surface.width - RIGHT_MARGIN - this.left), 0, 1);
        return share === 1 ? this.run.count : this.axis.eventAt(share * this.axis.length);
    }

    /** @param {number} x */
    #positionAt(x) {
        return this.run.order.positionOf(this.#eventAt(x));
    }
}
