// All text reaches the document through these functions, as text nodes.

const NAMES_SHOWN = 5;

/** @param {string} id */
export function byId(id) {
    const found = document.getElementById(id);
    if (!found) throw new Error(`The page has no element ${id}.`);
    return found;
}

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag @param {string} className @param {...(string | Node)} children
 */
export function element(tag, className, ...children) {
    const created = document.createElement(tag);
    if (className) created.className = className;
    created.append(...children);
    return created;
}

/** A link within the page. @param {string} address @param {string} className @param {...(string | Node)} children */
export function linkTo(address, className, ...children) {
    const link = element('a', className, ...children);
    link.href = `#${address}`;
    return link;
}

/** @param {string} className @param {(string | Node)[]} headings @param {(string | Node)[][]} rows */
export function tableOf(className, headings, rows) {
    const head = element('tr', '', ...headings.map(heading => element('th', '', heading)));
    const body = rows.map(cells => element('tr', '', ...cells.map(cell => element('td', '', cell))));
    return element('table', className, element('thead', '', head), element('tbody', '', ...body));
}

/** A line with the first names of a list, which expands to the rest. @param {import('./data.js').NameList} list */
export function namesLine({ label, names }) {
    const rest = names.slice(NAMES_SHOWN);
    const more = element('details', '', element('summary', '', `and ${rest.length} more`), rest.join(', '));
    const first = ` ${names.slice(0, NAMES_SHOWN).join(', ')} `;
    return element('div', 'lines names', element('strong', '', `${label}:`), first, rest.length > 0 ? more : '');
}

/** Lets long names and paths wrap between their parts. @param {string} text */
export function breakable(text) {
    return text.split(/(?<=\S{6}[./_,])(?=[^\s:]{4})/).flatMap((part, i) => i > 0 ? [element('wbr', ''), part] : [part]);
}

/** A line that leads to an event. @param {() => void} go @param {...(string | Node)} children */
export function jumpButton(go, ...children) {
    const button = element('button', 'jump', ...children);
    button.addEventListener('click', go);
    return button;
}

/** A command with a heading, and a button that copies it. @param {string} heading @param {string} command */
export function commandBlock(heading, command) {
    if (!command) return [];
    const words = command.split(/(\s+)/).map(word => word.startsWith('-') ? [element('span', 'flag', word)] : breakable(word));
    const text = element('pre', '', ...words.flat());
    const button = element('button', '', 'Copy');
    button.addEventListener('click', async () => {
        try {
            await navigator.clipboard.writeText(command);
            button.textContent = 'Copied';
        } catch {
            // A sandboxed frame has no access to the clipboard, but may copy a selection during a click.
            getSelection()?.selectAllChildren(text);
            button.textContent = document.execCommand('copy') ? 'Copied' : 'Selected';
        }
    });
    return [element('h2', '', heading), element('div', 'command', text, button)];
}

/** @param {number} ticks @param {number} [digits] */
export function seconds(ticks, digits = 3) {
    return (ticks / 1e7).toFixed(digits);
}

/** @param {number} count */
export function grouped(count) {
    return String(count).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** @param {number} value @param {number} low @param {number} high */
export function clamp(value, low, high) {
    return Math.max(low, Math.min(high, value));
}
