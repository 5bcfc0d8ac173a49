/** @typedef {{left: number, top: number, right: number, bottom: number}} Box */

export const LINE_HEIGHT = 13;

/** A canvas in CSS pixels, with the colours of the style sheet, and with labels that never overlap. */
export class Surface {
    /** @param {HTMLElement} canvas */
    constructor(canvas) {
        this.canvas = /** @type {HTMLCanvasElement} */ (canvas);
        this.pen = /** @type {CanvasRenderingContext2D} */ (this.canvas.getContext('2d'));
        this.width = 0;
        /** @type {Box[]} */ this.taken = [];
        /** @type {Map<string, string>} */ this.colours = new Map();
    }

    /** Clears the canvas. @param {number} height */
    begin(height) {
        this.canvas.style.height = `${height}px`;
        this.width = this.canvas.clientWidth;
        this.canvas.width = Math.round(this.width * devicePixelRatio);
        this.canvas.height = Math.round(height * devicePixelRatio);
        this.pen.scale(devicePixelRatio, devicePixelRatio);
        this.pen.textBaseline = 'middle';
        this.taken = [];
        this.colours.clear();
        this.setBold(false);
    }

    /** @param {boolean} bold */
    setBold(bold) {
        this.pen.font = `${bold ? 700 : 400} 11px system-ui, 'DejaVu Sans', sans-serif`;
    }

    /** @param {string} colour The name of a property of the style sheet. */
    use(colour) {
        const value = this.colours.get(colour) ?? getComputedStyle(this.canvas).getPropertyValue(`--${colour}`);
        this.colours.set(colour, value);
        this.pen.fillStyle = this.pen.strokeStyle = value;
    }

    /** @param {string} text */
    measure(text) {
        return this.pen.measureText(text).width;
    }

    /** @param {string} colour @param {number} x @param {number} y @param {number} width @param {number} height */
    rectangle(colour, x, y, width, height) {
        this.use(colour);
        this.pen.fillRect(x, y, width, height);
    }

    /** @param {string} colour @param {number[][]} points @param {{width?: number, dashed?: boolean}} [style] */
    line(colour, points, { width = 1, dashed = false } = {}) {
        this.#trace(colour, points);
        this.pen.lineWidth = width;
        this.pen.setLineDash(dashed ? [4, 3] : []);
        this.pen.stroke();
    }

    /** @param {string} colour @param {number[][]} points */
    polygon(colour, points) {
        this.#trace(colour, points);
        this.pen.fill();
    }

    /** @param {string} colour @param {string} text @param {number} x @param {number} y The middle of the line. */
    text(colour, text, x, y) {
        this.use(colour);
        this.pen.fillText(text, x, y);
    }

    /** Takes a box if no label is there yet. @param {Box} box */
    take(box) {
        const isFree = this.taken.every(other =>
            box.left >= other.right + 4 || box.right + 4 <= other.left || box.top >= other.bottom || box.bottom <= other.top);
        if (isFree) this.taken.push(box);
        return isFree;
    }

    /**
     * Breaks a text between words. Returns no lines if that needs more than `most`.
     * @param {string} text @param {number} width @param {number} most
     */
    wrap(text, width, most) {
        /** @type {string[]} */ const lines = [];
        if (text.length > most * width / 3) return lines;
        for (const word of text.trim().split(/\s+/)) {
            const longer = `${lines.at(-1)} ${word}`;
            if (lines.length > 0 && this.measure(longer) <= width) lines[lines.length - 1] = longer;
            else if (this.measure(word) > width || lines.push(word) > most) return [];
        }
        return lines;
    }

    /**
     * Takes the space for a label near `x`, as low in `room` as it fits. Returns null if there is none.
     * @param {string} text @param {number} x @param {Box} room
     */
    place(text, x, room) {
        const rows = Math.floor((room.bottom - room.top) / LINE_HEIGHT);
        for (const limit of [260, 520, 130]) {
            const lines = this.wrap(text, Math.min(limit, room.right - room.left - 4), Math.min(rows, 3));
            const width = Math.max(0, ...lines.map(line => this.measure(line))) + 4;
            for (let row = 0; lines.length > 0 && row + lines.length <= rows; row++) {
                for (const wanted of [x - 1, x + 1 - width]) {
                    const left = Math.max(room.left, Math.min(wanted, room.right - width)), bottom = room.bottom - row * LINE_HEIGHT;
                    const box = { left, right: left + width, top: bottom - lines.length * LINE_HEIGHT, bottom };
                    if (this.take(box)) return { box, lines };
                }
            }
        }
        return null;
    }

    /** @param {string} colour @param {{box: Box, lines: string[]}} label */
    drawLabel(colour, { box, lines }) {
        this.rectangle('back', box.left, box.top, box.right - box.left, box.bottom - box.top);
        lines.forEach((line, i) => this.text(colour, line, box.left + 2, box.top + (i + 0.55) * LINE_HEIGHT));
    }

    /** @param {string} colour @param {number[][]} points */
    #trace(colour, points) {
        this.use(colour);
        this.pen.beginPath();
        for (const [x, y] of points) this.pen.lineTo(x, y);
    }
}
