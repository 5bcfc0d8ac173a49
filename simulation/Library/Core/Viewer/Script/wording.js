// The event log names faults by their identifiers. The page uses words, and shows the recorded text in the details.

const FAULT_WORDS = new Map([
    ['network.clog', 'slow network'],
    ['network.slow-link', 'slow network'],
    ['network.stall', 'slow network'],
    ['network.connect-hang', 'an attempt to connect gets no answer'],
    ['network.connect-refused', 'a new connection is refused'],
    ['network.give-up', 'a connection times out'],
    ['network.half-open', 'a connection breaks, and only one end notices'],
    ['network.lost-in-flight', 'connection reset, which loses the bytes on their way'],
    ['network.reset', 'connection reset'],
    ['network.mute', 'a connection goes silent'],
    ['network.silence', 'a connection goes silent'],
    ['network.partial-read', 'a read returns only a part of the available bytes'],
    ['network.segmentation', 'a message arrives in several pieces'],
    ['network.partition.isolation', 'cut off from all machines'],
    ['network.partition.one-way', 'one-way partition of the link'],
    ['network.partition.two-way', 'partition of the link'],
]);

/** Whether a fault has struck a connection or a disk. Other texts describe the plan of a fault. @param {string} text */
export function isEffect(text) {
    return /^(network|disk)\./.test(text);
}

/** @param {string} text The recorded text of a fault. */
export function faultInWords(text) {
    return text.replace(/^[\d.]+s /, '').replace(/^([\w.-]+)(\(-?\d+\))?/, (_, name) => FAULT_WORDS.get(name)
        ?? (/[a-z]/.test(name) ? name.replace(/(?<=[a-z])(?=[A-Z])|[.-]/g, ' ').toLowerCase() : name));
}

/** Whether a span only repeats an HTTP exchange, which the page shows as messages. @param {string} text */
export function repeatsMessages(text) {
    return /^(Microsoft\.AspNetCore\.Hosting\.HttpRequestIn( \(|$)|[A-Z]+( \S+)? \(.*http\.request\.method=)/.test(text);
}

/** Returns a text and its beginnings, the longest first, for a label that may not fit. @param {string} text */
export function shorterForms(text) {
    const clause = text.split(/[;\n]|: /)[0];
    return [text, clause, clause.split(/ \(| at | while |, /)[0]].filter(Boolean);
}
