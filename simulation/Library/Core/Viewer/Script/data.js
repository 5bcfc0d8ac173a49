// The format that PageData.cs writes. A text is a position in `strings`, a time is in ticks of 100 ns, and events are numbered from 1.

/**
 * @typedef {object} RunData
 * @property {number} title
 * @property {number} repeat
 * @property {number} break
 * @property {boolean} failed
 * @property {number} start The event at which a reader begins.
 * @property {boolean} isDeciding Whether that event is a fault without which the run passes.
 * @property {Record<'event' | 'at' | 'text', number[]>} story
 * @property {Record<'at' | 'step' | 'cause' | 'machine' | 'kind' | 'text' | 'task' | 'stack' | 'lasted', number[]>} events
 *     `at` and `step` are differences to the previous row, and `cause` counts backwards.
 * @property {Record<'sent' | 'delivered' | 'from' | 'to' | 'text' | 'detail' | 'protocol' | 'request' | 'flags', number[]>} messages
 *     `sent` is a difference to the previous row. From there, `delivered` counts events forwards, and `request` backwards.
 * @property {Record<'machine' | 'kind' | 'text' | 'from' | 'to', number[]>} bands
 */

/** @typedef {Record<'client' | 'text' | 'begin' | 'end' | 'beginEvent' | 'endEvent' | 'impossible', number[]>} ConflictData */

/**
 * @typedef {object} PageData
 * @property {number} heading
 * @property {number} verdict
 * @property {number} faults
 * @property {RunData} run
 * @property {{difference: number, failingEvent: number, passingEvent: number, run: RunData}} [similar]
 * @property {number} [explanation]
 * @property {ConflictData} [conflict]
 * @property {string[]} strings
 */

// The format of SuitePage.cs, in which each text stands for itself.

/**
 * @typedef {{name: string, role: string}} Lane
 * @typedef {{text: string, from: ?Lane, to: ?Lane, answer: ?string, place: ?string, frames: ?string}
 *     & Record<'isAnswer' | 'isFault' | 'isError' | 'isLost', boolean>} Step
 * @typedef {Record<'name' | 'column' | 'actual' | 'expected', string>} Row
 * @typedef {{actual: string, expected: string, rows: Row[], omitted: number}} RowTable
 * @typedef {{path: string, lines: {number: number, parts: string[], steps: ?number[]}[]}} Excerpt
 * @typedef {Record<'id' | 'rank' | 'title' | 'command' | 'test', string> & {testObstacles: string[]}
 *     & {basis: ?{isWitnessed: boolean, sentence: string}, sameColumn: string[], also: string[]}
 *     & Record<'place' | 'values' | 'repair', ?string>
 *     & {explanation: string[], steps: Step[], rows: ?RowTable, sources: Excerpt[], threads: ?string}} Finding
 * @typedef {{name: string, state: string, scope: string[], gaps: string[], isUntried: boolean,
 *     cells: {fault: string, state: string, finding: ?string}[]}} Route
 * @typedef {{label: string, names: string[]}} NameList
 * @typedef {{title: string, summary: string[], lists: NameList[], findings: Finding[], faults: string[], routes: Route[]}} SuiteData
 */

/** @template Data @param {string} base64 @returns {Promise<Data>} */
export function decode(base64) {
    const characters = atob(base64);
    const bytes = new Uint8Array(characters.length);
    for (let i = 0; i < bytes.length; i++) bytes[i] = characters.charCodeAt(i);
    return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).json();
}
