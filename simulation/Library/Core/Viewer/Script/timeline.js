import { lowerBound } from './axis.js';
import { clamp } from './dom.js';
import { RIGHT_MARGIN, RULER_HEIGHT, categoryOf, drawBands, drawMarks, drawMoment, drawNames, namesWidth } from './lanes.js';
import { drawEventRuler } from './ruler.js';
import { LINE_HEIGHT, Surface } from './surface.js';
import { shorterForms } from './wording.js';
import { Zoom } from './zoom.js';

/** @import { Frame } from './lanes.js' */
/** @import { Run, Message } from './run.js' */
/** @typedef {{rank: number, event: number, lane: number, x: number, colour: string, forms: string[], right?: number}} Label */

const ARROWS_MAX = 300;
const LABELS_MAX = 250;
const LONG_LABELS_MAX = 4;
const SHORT_LENGTH_MAX = 36;
const STUB_WIDTH = 16;
const LANE_HEIGHT_MAX = 110;
const QUIET_LANE_EVENTS_MAX = 6;
const SPAN_DEPTH_MAX = 3;
const CLICK_DISTANCE_MAX = 12;

/** The order in which labels receive space. */
const RANK = { selected: 0, story: 1, red: 1, fault: 2, band: 3, client: 4, message: 5, life: 6, span: 7, other: 8 };

/** The close view: the lanes of an interval, with messages as arrows, and as many labels as fit. */
export class Timeline {
    /** @param {HTMLElement} canvas @param {Run} run @param {() => void} changed @param {(event: number) => void} select */
    constructor(canvas, run, changed, select) {
        this.surface = new Surface(canvas);
        this.run = run;
        this.zoom = new Zoom(run.order.length, changed);
        this.selected = 0;
        this.parting = 0;
        this.left = 0;
        /** The top of each lane, and the bottom of the last one. */
        this.tops = [RULER_HEIGHT];
        this.isBusy = findBusyLanes(run);
        /** @type {(event: number) => boolean} */ this.isShown = () => true;
        /** @type {{event: number, box: import('./surface.js').Box}[]} */ this.labelled = [];
        this.spans = stackSpans(run);
        this.zoom.listen(canvas, x => this.#shareAt(x), (x, y) => {
            const event = this.#eventNear(x, y);
            if (event) select(event);
        });
        canvas.addEventListener('mousemove', ({ offsetX, offsetY }) => {
            const event = this.#eventNear(offsetX, offsetY);
            canvas.title = event ? `${run.kind(event)} ${run.summary(event)}`.slice(0, 400) : '';
        });
    }

    get first() { return Math.max(1, Math.ceil(this.run.order.eventAt(this.zoom.from))); }
    get last() { return Math.floor(this.run.order.eventAt(this.zoom.to) + 1e-6); }

    /** @param {number} room The height that the lanes share, unless they need more. */
    draw(room) {
        const { surface, run, isBusy } = this, least = this.spans.length > 0 ? 33 : 28;
        const extra = Math.floor((room - least * isBusy.length) / Math.max(1, isBusy.filter(Boolean).length));
        let bottom = RULER_HEIGHT;
        this.tops = [bottom, ...isBusy.map(busy => bottom += busy ? clamp(least + extra, least, LANE_HEIGHT_MAX) : least)];
        surface.begin(bottom + 4);
        this.left = namesWidth(surface, run);
        const frame = this.#frame();
        run.machines.forEach((_, lane) => surface.rectangle('panel', frame.left, frame.y(lane) - 1, frame.right - frame.left, 2));
        /** @type {Label[]} */
        const bands = drawBands(surface, run, frame).filter(band => band.text).map(({ kind, text, lane, left, right, from }) => ({
            rank: kind === 'role' ? RANK.other : kind === 'leader' ? RANK.fault : RANK.band,
            event: from, lane, x: left, right, forms: [text],
            colour: kind === 'leader' ? 'accent' : kind === 'partition' ? 'fault' : 'quiet',
        }));
        drawMoment(surface, run, frame, 'accent', this.parting);
        drawMoment(surface, run, frame, 'red', run.violation);
        const labels = [...bands, ...this.#drawSpans(frame), ...this.#drawMessages(frame), ...this.#eventLabels(frame)];
        drawMarks(surface, run, frame, this.first, this.last, event => this.isShown(event) || event === this.selected);
        surface.rectangle('back', frame.right + 7, RULER_HEIGHT, RIGHT_MARGIN, bottom);
        this.#drawSelection(frame);
        drawNames(surface, run, frame);
        drawEventRuler(surface, run, frame, x => this.#eventAt(x));
        this.#drawLabels(frame, labels);
    }

    /** @param {Frame} frame @returns {Label[]} */
    #drawSpans(frame) {
        const { first, last } = this;
        return this.spans.filter(span => span.event >= first && span.from <= last && this.isShown(span.event)).flatMap(span => {
            const { event } = span, lane = this.run.lane(event);
            const x = Math.max(frame.left, frame.x(span.from)), right = Math.min(frame.right, frame.x(event));
            if (right - x < 2) return [];
            this.surface.rectangle('span', x, frame.y(lane) + 4 + span.depth * 2.5, right - x, 1.5);
            return [{ rank: RANK.span, event, lane, x, right, colour: 'span', forms: shorterForms(this.run.text(event)) }];
        });
    }

    /** @param {Frame} frame @returns {Label[]} */
    #drawMessages(frame) {
        const { run, first, last, selected } = this;
        const isMarked = (/** @type {Message} */ { sent, delivered }) =>
            [sent, delivered].some(event => event > 0 && (event === selected || run.storyNumbers.has(event)));
        const isVisible = (/** @type {number} */ event) => event >= first && event <= last;
        const visible = run.messages.filter(({ sent, delivered }) => isVisible(sent) || isVisible(delivered));
        const shown = visible.filter(message => this.isShown(message.sent) || (message.delivered > 0 && this.isShown(message.delivered)));
        const drawn = new Set([...(shown.length <= ARROWS_MAX ? shown : []), ...visible.filter(isMarked)]);
        return [...drawn].flatMap(message => {
            const { sent, delivered, text } = message, marked = isMarked(message);
            const colour = !delivered || message.isError ? (marked ? 'red' : 'fault') : marked ? 'text' : 'message';
            this.surface.pen.globalAlpha = marked || !delivered ? 1 : drawn.size > 40 ? 0.4 : 0.75;
            this.#drawArrow(frame, message, colour, marked ? 1.6 : 1);
            this.surface.pen.globalAlpha = 1;
            const event = [sent, delivered].find(end => run.storyNumbers.has(end)) ?? sent;
            const forms = [...shorterForms(text), ...[2, 1].map(words => text.split(' ', words).join(' ').replace(/[,:]$/, ''))]
                .map(form => delivered ? form : `${form} (lost)`);
            const rank = marked ? RANK.story : delivered ? RANK.message : RANK.fault;
            return sent >= first ? [{ rank, event, lane: message.from, x: frame.x(sent), colour, forms }] : [];
        });
    }

    /** @param {Frame} frame @param {Message} message @param {string} colour @param {number} width */
    #drawArrow(frame, { sent, delivered, from, to, isAnswer }, colour, width) {
        const { surface } = this;
        let x = frame.x(sent), y = frame.y(from);
        if (!delivered) {
            // A lost message ends in a cross between two bars, on the way to its receiver.
            const endX = Math.min(x + 12, frame.right + 6), endY = to < from ? frame.top(from) + 5 : y + 14;
            surface.line(colour, [[x, y], [endX, endY]], { width, dashed: true });
            for (const slope of [-4, 4]) surface.line(colour, [[endX - 4, endY - slope], [endX + 4, endY + slope]], { width: 2 });
            surface.taken.push({ left: endX - 3, right: endX + 3, top: endY - 4, bottom: endY + 4 });
            return;
        }

        let endX = frame.x(delivered), endY = frame.y(to) - Math.sign(to - from) * 3;
        if (endX - x > frame.right - frame.left) {
            // The arrow of a long delay would run along the lanes, so only its visible end is drawn.
            const rise = to < from ? -14 : 14;
            if (sent >= this.first) [endX, endY] = [x + STUB_WIDTH, y + rise]; else [x, y] = [endX - STUB_WIDTH, endY - rise];
        }

        const angle = Math.atan2(endY - y, endX - x);
        const barb = (/** @type {number} */ turn) => [endX - 7 * Math.cos(angle + turn), endY - 7 * Math.sin(angle + turn)];
        surface.line(colour, [[x, y], [endX, endY]], { width, dashed: isAnswer });
        surface.polygon(colour, [[endX, endY], barb(0.4), barb(-0.4)]);
    }

    /** @param {Frame} frame @returns {Label[]} */
    #eventLabels(frame) {
        const { run, first, last } = this, labels = [], isCrowded = this.zoom.width > LABELS_MAX;
        for (let event = first; event <= last; event++) {
            const category = categoryOf(run, event), kind = run.kind(event);
            const isMinor = category === 'other' || category === 'client';
            const isMarked = event === this.selected || run.storyNumbers.has(event);
            if (!isMarked && (!this.isShown(event) || kind === 'role' || kind === 'span' || (isCrowded && isMinor))) continue;
            if (run.messagesOf(event).length > 0) continue;
            // The beginning of a log line is its category, which says nothing alone.
            const texts = shorterForms(kind === 'note' ? run.text(event).replace(/^[\w.]+: /, '') : run.text(event));
            const speaksForItself = ['FAULT', 'operation', 'step', 'phase', 'output', 'note', 'role', 'span'].includes(kind)
                || run.text(event) !== run.recorded(event);
            const forms = speaksForItself ? texts
                : [...texts.slice(category === 'red' ? 1 : 0).map(text => `${kind} ${text}`), ...(isMarked || !isMinor ? [kind] : [])];
            const colour = category === 'life' || category === 'other' ? (isMarked ? 'text' : 'quiet') : category;
            labels.push({ rank: RANK[category], event, lane: run.lane(event), x: frame.x(event), colour, forms });
        }
        return labels;
    }

    /** @param {Frame} frame @param {Label[]} labels */
    #drawLabels(frame, labels) {
        const { surface, run } = this;
        const unused = run.story.map(({ event }) => event);
        for (const label of labels.filter(({ event, right }) => right === undefined && run.storyNumbers.has(event))) {
            // One event may carry several messages, each with its own line of the story.
            const number = unused.indexOf(label.event) + 1 || run.storyNumbers.get(label.event) || 0;
            unused[number - 1] = 0;
            Object.assign(label, { rank: RANK.story, forms: [...label.forms.map(form => `${number}. ${form}`), `${number}.`] });
        }
        for (const label of labels.filter(({ event, right }) => right === undefined && event === this.selected)) label.rank = RANK.selected;

        const placed = [];
        for (const { rank, event, lane, x, right, colour, forms } of labels.sort((a, b) => a.rank - b.rank).slice(0, LABELS_MAX)) {
            surface.setBold(rank <= RANK.story);
            // A label hides the arrows below it, so the less important ones stay close to their bar.
            const bottom = frame.y(lane) - 7, rows = rank <= RANK.band ? Infinity : rank <= RANK.message ? 2 : 1;
            const top = Math.max(frame.top(lane) + 1, bottom - rows * LINE_HEIGHT);
            const room = { left: right ? x : frame.left, right: right ?? frame.right, top, bottom };
            const isCrowded = rank !== RANK.selected
                && labels.filter(other => other.lane === lane && other.rank <= rank).length > LONG_LABELS_MAX;
            const short = forms.filter(form => form.length <= SHORT_LENGTH_MAX && !/^\d+\.$/.test(form));
            for (const form of new Set(isCrowded && short.length > 0 ? [...short, ...forms.slice(-1)] : forms)) {
                const label = surface.place(form, x, room);
                if (!label) continue;
                if (!right) surface.rectangle('up', x - 0.5, label.box.bottom, 1, room.bottom + 2 - label.box.bottom);
                placed.push({ ...label, rank, event, colour });
                break;
            }
        }

        for (const label of placed) {
            surface.setBold(label.rank <= RANK.story);
            surface.drawLabel(label.colour, label);
        }
        this.labelled = placed;
    }

    /** @param {Frame} frame */
    #drawSelection(frame) {
        const { surface, selected } = this;
        if (selected < this.first || selected > this.last) return;
        const x = frame.x(selected), y = frame.y(this.run.lane(selected));
        surface.line('accent', [[x - 7, y - 6], [x + 7, y - 6], [x + 7, y + 6], [x - 7, y + 6], [x - 7, y - 6]], { width: 2 });
    }

    /** @returns {Frame} */
    #frame() {
        const { left, tops, zoom, run } = this, right = this.surface.width - RIGHT_MARGIN;
        const top = (/** @type {number} */ lane) => tops[lane];
        const x = (/** @type {number} */ event) => left + (right - left) * (run.order.positionOf(event) - zoom.from) / zoom.width;
        const below = this.spans.length > 0 ? 11 : 6;
        return { left, right, barHeight: 6, x, top, y: lane => top(lane + 1) - below };
    }

    /** @param {number} x */
    #shareAt(x) {
        return (x - this.left) / (this.surface.width - RIGHT_MARGIN - this.left);
    }

    /** @param {number} x */
    #eventAt(x) {
        return this.run.order.eventAt(this.zoom.from + this.#shareAt(x) * this.zoom.width);
    }

    /** Returns the event of the label at a point, or else the nearest one in that lane, or 0. @param {number} x @param {number} y */
    #eventNear(x, y) {
        const label = this.labelled.find(({ box }) => x >= box.left && x <= box.right && y >= box.top && y <= box.bottom);
        if (label) return label.event;
        const { run } = this, frame = this.#frame(), lane = Math.max(0, lowerBound(this.tops, y) - 1);
        let nearest = 0, distance = CLICK_DISTANCE_MAX;
        const last = this.#eventAt(x + distance);
        for (let event = Math.max(1, Math.floor(this.#eventAt(x - distance))); event <= last; event++) {
            if (run.lane(event) !== lane || !this.isShown(event) || Math.abs(frame.x(event) - x) >= distance) continue;
            nearest = event;
            distance = Math.abs(frame.x(event) - x);
        }
        return nearest;
    }
}

/** A lane with few events needs only one row of labels. @param {Run} run */
function findBusyLanes(run) {
    const counts = run.machines.map(() => 0);
    for (let event = 1; event <= run.count; event++) {
        const needsRoom = run.storyNumbers.has(event) && event !== run.violation;
        if (!run.routine[event]) counts[run.lane(event)] += needsRoom ? QUIET_LANE_EVENTS_MAX + 1 : 1;
    }
    return counts.map(count => count > QUIET_LANE_EVENTS_MAX);
}

/** Gives spans that overlap in a lane different depths. The event of a span is its end. @param {Run} run */
function stackSpans(run) {
    const spans = [];
    for (let event = 1; event <= run.count; event++) {
        if (run.kind(event) !== 'span') continue;
        spans.push({ event, from: run.lasted(event) ? run.time.eventAt(run.at(event) - run.lasted(event)) : event - 1, depth: 0 });
    }

    const ends = run.machines.map(() => new Array(SPAN_DEPTH_MAX).fill(0));
    for (const span of spans.sort((a, b) => a.from - b.from || b.event - a.event)) {
        const lane = ends[run.lane(span.event)], free = lane.findIndex(end => end <= span.from);
        span.depth = free < 0 ? SPAN_DEPTH_MAX - 1 : free;
        lane[span.depth] = span.event;
    }
    return spans;
}
