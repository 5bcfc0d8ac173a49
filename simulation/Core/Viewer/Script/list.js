import { lowerBound } from './axis.js';
import { clamp, element, seconds } from './dom.js';
import { categoryOf } from './lanes.js';

const ROW_HEIGHT = 20;

// Browsers limit the height of an element. A longer list scrolls by more than one pixel for each pixel.
const LIST_HEIGHT_MAX = 8e6;

/** A list of events, of which only the visible rows exist. */
export class EventList {
    /** @param {HTMLElement} box @param {import('./run.js').Run} run @param {(event: number) => void} select */
    constructor(box, run, select) {
        this.box = box;
        this.run = run;
        this.select = select;
        this.selected = 0;
        this.parting = 0;
        /** @type {number[]} */ this.events = [];
        this.rows = element('div', '');
        box.append(this.rows);
        Object.assign(box, { className: 'list', role: 'listbox', tabIndex: 0 });
        box.style.setProperty('--time-width', `${seconds(run.at(run.count), 6).length}ch`);
        box.style.setProperty('--machine-width', `${clamp(Math.max(...run.machines.map(name => name.length)) + 1, 4, 18)}ch`);
        box.addEventListener('scroll', () => this.draw());
        box.addEventListener('keydown', event => this.#press(event));
        new ResizeObserver(() => this.draw()).observe(box);
    }

    /** @param {number[]} events */
    show(events) {
        this.events = events;
        this.rows.style.height = `${Math.min(events.length * ROW_HEIGHT, LIST_HEIGHT_MAX)}px`;
        this.draw();
    }

    /** Scrolls an event into view. @param {number} event @param {number} [rowsAbove] If given, scrolls even if the event is visible. */
    reveal(event, rowsAbove) {
        const index = lowerBound(this.events, event), visible = Math.floor(this.box.clientHeight / ROW_HEIGHT);
        const above = index - this.box.scrollTop * this.#speed() / ROW_HEIGHT;
        if (rowsAbove !== undefined || above < 0 || above > visible - 1) {
            this.box.scrollTop = (index - (rowsAbove ?? Math.floor(visible / 2))) * ROW_HEIGHT / this.#speed();
        }
        this.draw();
    }

    draw() {
        const { scrollTop, clientHeight } = this.box, offset = scrollTop * this.#speed(), first = Math.floor(offset / ROW_HEIGHT);
        this.box.removeAttribute('aria-activedescendant');
        this.rows.replaceChildren(...this.events.slice(first, first + Math.ceil(clientHeight / ROW_HEIGHT) + 1).map((event, i) => {
            const row = this.#row(event, first + i);
            row.style.top = `${scrollTop + (first + i) * ROW_HEIGHT - offset}px`;
            return row;
        }));
    }

    #speed() {
        const height = this.events.length * ROW_HEIGHT, visible = this.box.clientHeight;
        return height <= LIST_HEIGHT_MAX ? 1 : (height - visible) / (LIST_HEIGHT_MAX - visible);
    }

    /** @param {number} event @param {number} index */
    #row(event, index) {
        const { run, parting } = this, text = run.summary(event).slice(0, 400);
        const row = element(
            'div', `row ${categoryOf(run, event)}`, element('span', 'time', seconds(run.at(event), 6)),
            element('span', 'machine', run.machine(event)), element('span', 'kind', run.kind(event)), element('span', 'text', text));
        row.classList.toggle('story', run.storyNumbers.has(event));
        row.classList.toggle('shared', event < parting);
        row.classList.toggle('parting', parting > 0 && event >= parting && (this.events[index - 1] ?? 0) < parting);
        Object.assign(row, {
            id: `${this.box.id}-${event}`, role: 'option', title: text, ariaSelected: String(event === this.selected),
            ariaPosInSet: String(index + 1), ariaSetSize: String(this.events.length),
        });
        if (event === this.selected) this.box.setAttribute('aria-activedescendant', row.id);
        row.addEventListener('click', () => this.select(event));
        return row;
    }

    /** @param {KeyboardEvent} press */
    #press(press) {
        const { events, selected } = this, page = Math.floor(this.box.clientHeight / ROW_HEIGHT);
        const index = lowerBound(events, selected), next = lowerBound(events, selected + 1);
        /** @type {Record<string, number | undefined>} */
        const targets = { ArrowUp: index - 1, ArrowDown: next, PageUp: index - page, PageDown: index + page, Home: 0, End: events.length };
        const target = targets[press.key];
        if (target === undefined || events.length === 0) return;
        press.preventDefault();
        this.select(events[clamp(target, 0, events.length - 1)]);
    }
}
