import { lowerBound } from './axis.js';
import { applyFilter } from './filter.js';
import { EventList } from './list.js';
import { Timeline } from './timeline.js';

/** The width of the order axis in which single messages have room for their labels. */
export const CLOSE_WIDTH = 56;

/** The close view and the list of one run, which share a filter and a selection. */
export class RunView {
    /**
     * @param {import('./run.js').Run} run @param {HTMLElement} canvas @param {HTMLElement} list
     * @param {() => void} changed @param {(view: RunView, event: number) => void} selected
     */
    constructor(run, canvas, list, changed, selected) {
        this.run = run;
        this.selected = selected;
        this.timeline = new Timeline(canvas, run, changed, event => this.select(event));
        this.list = new EventList(list, run, event => this.select(event));
    }

    /** @param {import('./filter.js').Filter} filter */
    filter(filter) {
        const found = applyFilter(this.run, filter), shown = new Uint8Array(this.run.count + 1);
        for (const event of found.events) shown[event] = 1;
        this.timeline.isShown = event => shown[event] === 1;
        this.list.show(found.events);
        this.list.reveal(this.list.selected);
        this.timeline.zoom.changed();
        return found;
    }

    /** Selects an event, and pans to it if it is not visible. @param {number} event */
    select(event) {
        if (!this.run.has(event)) return;
        this.timeline.selected = this.list.selected = event;
        this.list.reveal(event);
        const { zoom, first, last } = this.timeline;
        if (event < first || event > last) zoom.centre(this.run.order.positionOf(event)); else zoom.changed();
        this.selected(this, event);
    }

    /** Selects an event, and zooms in on it. @param {number} event */
    jump(event) {
        const { zoom } = this.timeline;
        if (zoom.width > 3 * CLOSE_WIDTH) zoom.centre(this.run.order.positionOf(event), CLOSE_WIDTH);
        this.select(event);
    }

    /** Selects the next listed event, and continues at the top after the last. */
    selectNext() {
        const { events, selected } = this.list;
        if (events.length > 0) this.jump(events[lowerBound(events, selected + 1) % events.length]);
    }

    /** Shows the first event to look at, with the lines of the story that are near it, or the whole run if there is none. */
    showStart() {
        const { run, timeline: { zoom } } = this;
        if (!run.has(run.start)) return;
        const centre = run.order.positionOf(run.start);
        const near = run.story.map(({ event }) => run.order.positionOf(event)).filter(at => Math.abs(at - centre) < CLOSE_WIDTH * 0.75);
        const from = Math.min(centre, ...near), to = Math.max(centre, ...near);
        zoom.centre((from + to) / 2, Math.max(CLOSE_WIDTH, (to - from) * 1.2));
        this.select(run.start);
    }

    /** Marks the event at which this run parts from another, and moves there. 0 removes the mark. @param {number} event */
    part(event) {
        this.timeline.parting = this.list.parting = event;
        if (!event) return;
        const position = this.run.order.positionOf(event);
        this.timeline.zoom.show(position - CLOSE_WIDTH * 0.15, position + CLOSE_WIDTH * 0.45);
        this.list.reveal(event, 2);
    }
}
