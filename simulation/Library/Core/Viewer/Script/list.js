import { lowerBound } from './axis.js';
import { breakable, clamp, element, seconds } from './dom.js';
import { categoryOf } from './lanes.js';

// The height of a row with one line.
const ROW_HEIGHT = 20;
const ROW_LENGTH_MAX = 600;

// Browsers limit the height of an element. A longer list scrolls by more than one pixel for each pixel.
const LIST_HEIGHT_MAX = 8e6;

/** A list of events, of which only the visible rows exist. Rows wrap, so the scroll bar counts rows instead of pixels. */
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
        this.range = element('div', 'range', this.rows);
        /** The position at which the last row is at the bottom. A position is the index of the top row, with a fraction. */
        this.end = 0;
        box.append(this.range);
        Object.assign(box, { className: 'list', role: 'listbox', tabIndex: 0 });
        box.style.setProperty('--time-width', `${seconds(run.at(run.count), 6).length}ch`);
        box.style.setProperty('--machine-width', `${clamp(Math.max(...run.machines.map(name => name.length)) + 1, 4, 18)}ch`);
        box.addEventListener('scroll', () => this.draw());
        box.addEventListener('keydown', event => this.#press(event));
        new ResizeObserver(() => this.show(this.events)).observe(box);
    }

    /** @param {number[]} events */
    show(events) {
        const { box } = this, position = this.#position();
        this.events = events;
        this.end = this.#positionAbove(events.length, box.clientHeight);
        this.range.style.height = `${box.clientHeight + Math.min(Math.ceil(this.end * ROW_HEIGHT), LIST_HEIGHT_MAX)}px`;
        if (box.clientHeight > 0) this.#scrollTo(position);
    }

    /** Scrolls an event into view. @param {number} event @param {number} [rowsAbove] If given, scrolls even if the event is visible. */
    reveal(event, rowsAbove) {
        this.draw();
        const { box } = this, index = lowerBound(this.events, event), frame = box.getBoundingClientRect();
        const row = document.getElementById(`${box.id}-${this.events[index]}`)?.getBoundingClientRect();
        if (rowsAbove !== undefined) this.#scrollTo(index - rowsAbove);
        else if (!row || row.top < frame.top - 1 || row.bottom > frame.bottom + 1) {
            this.#scrollTo(Math.min(index, Math.ceil(this.#positionAbove(index + 1, box.clientHeight * 0.6))));
        }
    }

    draw() {
        const position = this.#position(), first = Math.floor(position);
        const [height = 0] = this.#fill(first, first + Math.ceil(this.box.clientHeight / ROW_HEIGHT) + 1);
        this.rows.style.top = `${this.box.scrollTop - (position - first) * height}px`;
    }

    #position() {
        const { scrollTop, scrollHeight, clientHeight } = this.box;
        return this.end * clamp(scrollTop / Math.max(1, scrollHeight - clientHeight), 0, 1);
    }

    /** @param {number} position */
    #scrollTo(position) {
        this.box.scrollTop = this.end > 0 ? (this.box.scrollHeight - this.box.clientHeight) * position / this.end : 0;
        this.draw();
    }

    /** Returns the position that is some pixels above the top of a row. @param {number} index @param {number} pixels */
    #positionAbove(index, pixels) {
        let position = Math.min(index, this.events.length), left = pixels;
        for (const height of this.#fill(Math.max(0, position - Math.ceil(pixels / ROW_HEIGHT)), position).reverse()) {
            if (height >= left) return position - left / height;
            left -= height;
            position--;
        }
        return position;
    }

    /** Replaces the rows, and returns their heights. @param {number} from @param {number} to */
    #fill(from, to) {
        this.box.removeAttribute('aria-activedescendant');
        const rows = this.events.slice(from, to).map((event, i) => this.#row(event, from + i));
        this.rows.replaceChildren(...rows);
        return rows.map(row => row.offsetHeight);
    }

    /** @param {number} event @param {number} index */
    #row(event, index) {
        const { run, parting } = this, summary = run.summary(event);
        const text = summary.length > ROW_LENGTH_MAX ? `${summary.slice(0, ROW_LENGTH_MAX)}… (continued in the details)` : summary;
        const row = element(
            'div', `row ${categoryOf(run, event)}`, element('span', 'time', seconds(run.at(event), 6)),
            element('span', 'machine', run.machine(event)), element('span', 'kind', run.kind(event)),
            element('span', 'text', ...breakable(text)));
        row.classList.toggle('story', run.storyNumbers.has(event));
        row.classList.toggle('shared', event < parting);
        row.classList.toggle('parting', parting > 0 && event >= parting && (this.events[index - 1] ?? 0) < parting);
        Object.assign(row, {
            id: `${this.box.id}-${event}`, role: 'option', ariaSelected: String(event === this.selected),
            ariaPosInSet: String(index + 1), ariaSetSize: String(this.events.length),
        });
        if (event === this.selected) this.box.setAttribute('aria-activedescendant', row.id);
        row.addEventListener('click', () => this.select(event));
        return row;
    }

    /** @param {KeyboardEvent} press */
    #press(press) {
        const { events, selected } = this, page = Math.ceil(this.box.clientHeight / ROW_HEIGHT / 2);
        const index = lowerBound(events, selected), next = lowerBound(events, selected + 1);
        /** @type {Record<string, number | undefined>} */
        const targets = { ArrowUp: index - 1, ArrowDown: next, PageUp: index - page, PageDown: index + page, Home: 0, End: events.length };
        const target = targets[press.key];
        if (target === undefined || events.length === 0) return;
        press.preventDefault();
        this.select(events[clamp(target, 0, events.length - 1)]);
    }
}
