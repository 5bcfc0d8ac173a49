import { showConflict } from './conflict.js';
import { showDetails } from './details.js';
import { byId, element, grouped, jumpButton, seconds } from './dom.js';
import { Overview } from './overview.js';
import { showReport } from './report.js';
import { Run } from './run.js';
import { RunView } from './view.js';

const TABS = /** @type {const} */ (['events', 'conflict', 'beside']);

/** @param {import('./data.js').PageData} page */
export function openRun(page) {
    byId('page').hidden = false;
    new Viewer(page).open();
}

/** Connects the parts of the page. */
class Viewer {
    /** @param {import('./data.js').PageData} page */
    constructor(page) {
        this.page = page;
        this.isDue = false;
        this.isStale = true;
        /** @type {typeof TABS[number]} */ this.tab = 'events';
        /** @type {RunView | null} */ this.passing = null;
        this.main = this.#createView(page.run, 'timeline', 'events');
        const { run, timeline } = this.main;
        this.overview = new Overview(byId('overview'), run, timeline.zoom, event => this.main.list.reveal(event, 0));
        this.markStory = showReport(page, run, event => this.main.jump(event));
        byId('extent').textContent = `${seconds(run.at(run.count))} s${this.overview.isToScale ? '' : ', not to scale'}`;
        byId('machine').append(...run.machines.map(name => new Option(name, name)));
        byId('kind').append(...run.kinds.map(name => new Option(name, name)));
        byId('deciding').hidden = !run.start;
        byId('deciding').textContent = run.deciding ? 'Deciding fault' : 'Where to begin';
        byId('details').append(element('h2', 'quiet', 'Select an event to see its details.'));
        this.#offerComparisons();
        this.#listen();
    }

    open() {
        this.#showTab(this.page.conflict ? 'conflict' : 'events');
        this.draw();
        this.main.showStart();
        document.querySelector('#story .start')?.scrollIntoView({ block: 'nearest' });
        this.draw();
    }

    draw() {
        const { run, timeline } = this.main;
        this.overview.draw(this.isStale);
        this.isDue = this.isStale = false;
        const room = innerHeight * 0.58 - byId('overview').clientHeight;
        timeline.draw(room);
        if (this.tab === 'beside') this.passing?.timeline.draw(room);
        const { first, last } = timeline;
        byId('window').textContent = `${seconds(run.at(first))} to ${seconds(run.at(last))} s, events ${first} to ${last}, not to scale`;
    }

    #drawSoon() {
        if (!this.isDue) requestAnimationFrame(() => this.isDue && this.draw());
        this.isDue = true;
    }

    /** @param {import('./data.js').RunData} data @param {string} canvas @param {string} list @returns {RunView} */
    #createView(data, canvas, list) {
        return new RunView(new Run(data, this.page.strings), byId(canvas), byId(list), () => this.#drawSoon(), (view, event) => {
            showDetails(byId('details'), view.run, event, other => view.jump(other));
            this.markStory(view === this.main ? event : 0);
        });
    }

    #offerComparisons() {
        const { similar, conflict, explanation, strings } = this.page;
        byId('tabs').hidden = !similar && !conflict;
        byId('show-beside').hidden = !similar;
        byId('show-conflict').hidden = !conflict;
        if (similar) {
            const sentence = `The run passes ${strings[similar.difference]}`;
            byId('passing-heading').textContent = 'A similar run passes';
            byId('similar').append(jumpButton(
                () => this.#showTab('beside'), element('span', '', `${sentence}. `, element('u', '', 'Compare the two runs'))));
        }

        if (conflict) {
            showConflict(byId('conflict'), conflict, strings[explanation ?? 0], strings, (event, at) => (
                this.main.jump(event || this.main.run.eventNear(at))));
        }
    }

    /** @param {typeof TABS[number]} tab */
    #showTab(tab) {
        const { similar } = this.page, isBeside = tab === 'beside';
        this.tab = tab;
        for (const name of TABS) byId(`show-${name}`).ariaPressed = String(name === tab);
        for (const id of ['passing-pane', 'passing-timeline', 'failing-heading']) byId(id).hidden = !isBeside;
        byId('failing-pane').hidden = tab === 'conflict';
        byId('conflict').hidden = tab !== 'conflict';
        byId(isBeside ? 'report' : 'panes').append(byId('details'));
        if (isBeside && similar) this.passing ??= this.#createView(similar.run, 'passing-timeline', 'passing-events');
        this.#filter();
        this.main.part(isBeside && similar ? similar.failingEvent : 0);
        this.passing?.part(isBeside && similar ? similar.passingEvent : 0);
        this.main.list.draw();
    }

    #filter() {
        const field = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ (byId(id));
        const filter = {
            query: field('search').value, machine: field('machine').value, kind: field('kind').value, routine: field('routine').checked,
        };
        const { events, hidden } = this.main.filter(filter);
        if (this.tab === 'beside') this.passing?.filter(filter);
        byId('count').textContent = `${grouped(events.length)} of ${grouped(this.main.run.count)}`
            + (hidden ? `, ${grouped(hidden)} routine hidden` : '');
    }

    #listen() {
        /** @type {Record<string, (zoom: import('./zoom.js').Zoom) => void>} */
        const gestures = {
            'zoom-in': zoom => zoom.scale(0.5), 'zoom-out': zoom => zoom.scale(2), earlier: zoom => zoom.pan(-0.5),
            later: zoom => zoom.pan(0.5), whole: zoom => zoom.show(0, zoom.length),
        };
        for (const [id, gesture] of Object.entries(gestures)) {
            byId(id).addEventListener('click', () => [this.main, this.passing].forEach(view => view && gesture(view.timeline.zoom)));
        }

        byId('deciding').addEventListener('click', () => this.main.showStart());
        for (const tab of TABS) byId(`show-${tab}`).addEventListener('click', () => this.#showTab(tab));
        byId('controls').addEventListener('input', () => this.tab === 'conflict' ? this.#showTab('events') : this.#filter());
        byId('search').addEventListener('keydown', event => event.key === 'Enter' && this.main.selectNext());
        addEventListener('keydown', event => {
            if (event.key !== '/' || event.target === byId('search')) return;
            event.preventDefault();
            byId('search').focus();
        });
        const redraw = () => {
            this.isStale = true;
            this.#drawSoon();
        };
        addEventListener('resize', redraw);
        matchMedia('(prefers-color-scheme: dark)').addEventListener('change', redraw);
        new ResizeObserver(() => byId('overview').clientWidth !== this.overview.surface.width && redraw()).observe(byId('overview'));
    }
}
