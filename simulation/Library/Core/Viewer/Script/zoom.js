import { clamp } from './dom.js';

const WIDTH_MIN = 2;
const DRAG_PIXELS_MIN = 4;

/** The visible interval of an axis, and the gestures that change it. */
export class Zoom {
    /** @param {number} length @param {() => void} changed */
    constructor(length, changed) {
        this.from = 0;
        this.to = this.length = length;
        this.changed = changed;
    }

    get width() { return this.to - this.from; }

    /** @param {number} from @param {number} to */
    show(from, to) {
        const width = Math.min(Math.max(to - from, WIDTH_MIN), this.length);
        this.from = clamp((from + to - width) / 2, 0, this.length - width);
        this.to = this.from + width;
        this.changed();
    }

    /** @param {number} position @param {number} [width] */
    centre(position, width = this.width) {
        this.show(position - width / 2, position + width / 2);
    }

    /** @param {number} share How far to move, as a share of the width. */
    pan(share) {
        this.show(this.from + share * this.width, this.to + share * this.width);
    }

    /** @param {number} factor Above 1 to zoom out. @param {number} [share] The place that stays, as a share of the width. */
    scale(factor, share = 0.5) {
        const width = Math.max(this.width * factor, WIDTH_MIN), from = this.from + share * (this.width - width);
        this.show(from, from + width);
    }

    /**
     * @param {HTMLElement} canvas
     * @param {(x: number) => number} shareAt Converts a pixel to a share of the width.
     * @param {(x: number, y: number) => void} clicked Called for a press without a drag.
     */
    listen(canvas, shareAt, clicked) {
        let last = 0, isDragging = false;
        canvas.addEventListener('wheel', event => {
            event.preventDefault();
            const unit = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : 30;
            if (Math.abs(event.deltaX) > Math.abs(event.deltaY)) this.pan(shareAt(event.deltaX * unit) - shareAt(0));
            else this.scale(2 ** (event.deltaY * unit / 250), clamp(shareAt(event.offsetX), 0, 1));
        }, { passive: false });
        canvas.addEventListener('pointerdown', event => {
            canvas.setPointerCapture(event.pointerId);
            last = event.offsetX;
            isDragging = false;
        });
        canvas.addEventListener('pointermove', event => {
            if (!canvas.hasPointerCapture(event.pointerId)) return;
            isDragging ||= Math.abs(event.offsetX - last) >= DRAG_PIXELS_MIN;
            if (!isDragging) return;
            this.pan(shareAt(last) - shareAt(event.offsetX));
            last = event.offsetX;
        });
        canvas.addEventListener('click', event => isDragging || clicked(event.offsetX, event.offsetY));
        canvas.addEventListener('keydown', event => {
            if (!event.ctrlKey && !event.metaKey && !event.altKey && this.#press(event.key)) event.preventDefault();
        });
    }

    /** @param {string} key */
    #press(key) {
        if (key === '+' || key === '=') this.scale(0.5);
        else if (key === '-') this.scale(2);
        else if (key === 'ArrowLeft') this.pan(-0.25);
        else if (key === 'ArrowRight') this.pan(0.25);
        else if (key === '0') this.show(0, this.length);
        else return false;
        return true;
    }
}
