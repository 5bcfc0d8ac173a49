import { Axis } from './axis.js';
import { faultInWords, isEffect, repeatsMessages } from './wording.js';

/**
 * @typedef {object} Message
 * @property {number} sent
 * @property {number} delivered 0 if it never arrived.
 * @property {number} request The event that sent the request, for an answer; otherwise 0.
 * @property {number} from A lane.
 * @property {number} to A lane.
 * @property {string} text
 * @property {string} detail
 * @property {string} protocol
 * @property {boolean} isAnswer
 * @property {boolean} isError
 * @property {boolean} isRoutine
 */

/** @typedef {{lane: number, kind: string, text: string, from: number, to: number}} Band */

const TICKS_PER_MILLISECOND = 1e4;
const ROUTINE_WIDTH = 0.12;
const EFFECT_KINDS = new Set(['crash', 'power-loss', 'pause', 'wipe', 'clock-jump', 'clock-drift']);

/** The events of one run. An event is its number. */
export class Run {
    /** @param {import('./data.js').RunData} data @param {string[]} strings */
    constructor(data, strings) {
        this.events = data.events;
        this.strings = strings;
        this.title = strings[data.title];
        this.repeat = strings[data.repeat];
        this.break = strings[data.break];
        this.count = data.events.at.length;
        this.time = new Axis(runningSum(data.events.at));
        this.steps = runningSum(data.events.step);

        const { bands, messages, story } = data;
        const names = inLaneOrder([...new Set([...data.events.machine, ...messages.to, ...messages.from, ...bands.machine])], strings);
        const lanes = new Map(names.map((name, lane) => [name, lane]));
        const laneOf = (/** @type {number} */ name) => lanes.get(name) ?? 0;
        this.machines = names.map(name => strings[name]);
        this.lanes = data.events.machine.map(laneOf);
        this.kinds = [...new Set(data.events.kind.map((_, i) => this.kind(i + 1)))].sort();
        /** @type {Band[]} */
        this.bands = bands.kind.map((kind, i) => (
            { lane: laneOf(bands.machine[i]), kind: strings[kind], text: strings[bands.text[i]], from: bands.from[i], to: bands.to[i] }));
        this.story = story.event.map((event, i) => (
            { event: event || this.eventNear(story.at[i]), at: story.at[i], text: strings[story.text[i]] }));
        /** The number of the first story line of an event. */
        this.storyNumbers = new Map(this.story.map((line, i) => /** @type {const} */ ([line.event, i + 1])).reverse());
        this.messages = readMessages(messages, strings, laneOf);
        /** @type {Message[][]} */
        this.carried = new Array(this.count + 1);
        for (const message of this.messages) {
            (this.carried[message.sent] ??= []).push(message);
            if (message.delivered > message.sent) (this.carried[message.delivered] ??= []).push(message);
        }

        // A history is judged after the run, so that violation has no event.
        this.violation = data.events.kind.findIndex(kind => strings[kind] === 'VIOLATION') + 1 || (data.failed ? this.count : 0);
        this.start = data.start || this.violation;
        this.deciding = data.isDeciding ? this.start : 0;
        this.routine = new Uint8Array(this.count + 1).map((_, event) => Number(event > 0 && this.#isRoutine(event)));
        this.order = this.#orderAxis();
    }

    /** @param {number} event */ at(event) { return this.time.positionOf(event); }
    /** @param {number} event */ lane(event) { return this.lanes[event - 1]; }
    /** @param {number} event */ machine(event) { return this.machines[this.lane(event)]; }
    /** @param {number} event */ recorded(event) { return this.strings[this.events.text[event - 1]]; }
    /** @param {number} event */ task(event) { return this.strings[this.events.task[event - 1]]; }
    /** @param {number} event */ stack(event) { return this.strings[this.events.stack[event - 1]]; }
    /** @param {number} event */ lasted(event) { return this.events.lasted[event - 1]; }
    /** @param {number} event */ messagesOf(event) { return this.carried[event] ?? []; }
    /** @param {number} event */ has(event) { return event >= 1 && event <= this.count; }

    /** The log records the steps of a test's threads as client operations. @param {number} event */
    kind(event) {
        const kind = this.strings[this.events.kind[event - 1]];
        return kind !== 'client' ? kind : /\bthread/.test(this.machine(event)) ? 'step' : 'operation';
    }

    /** The text without the name of its lane. A fault has the words of its story line, if there is one. @param {number} event */
    text(event) {
        const line = this.story[(this.storyNumbers.get(event) ?? 0) - 1], kind = this.kind(event), name = `${this.machine(event)} `;
        const isTold = line?.text.startsWith('FAULT ') && (kind === 'FAULT' || EFFECT_KINDS.has(kind));
        if (isTold) return line.text.slice('FAULT '.length).replace(`${name.trim()}: `, '');
        const text = this.recorded(event);
        return kind === 'FAULT' ? faultInWords(text) : kind === 'step' && text.startsWith(name) ? text.slice(name.length) : text;
    }

    /** @param {number} ticks */
    eventNear(ticks) {
        return Math.max(1, Math.round(this.time.eventAt(ticks)));
    }

    /** Returns 0 if the event has no cause. @param {number} event */
    cause(event) {
        const distance = this.events.cause[event - 1];
        return distance > 0 && distance < event ? event - distance : 0;
    }

    /** The event in the user's terms: its messages if it has any, and otherwise its text. @param {number} event */
    summary(event) {
        const messages = this.messagesOf(event);
        if (messages.length === 0) return this.text(event);
        const [{ sent, from, to }] = messages;
        const texts = messages.map(message => message.text + (message.delivered ? '' : ' (never arrived)')).join(' · ');
        return sent === event ? `→ ${this.machines[to]} ${texts}` : `← ${this.machines[from]} ${texts}`;
    }

    /** @param {number} event */
    #isRoutine(event) {
        if (this.storyNumbers.has(event) || event === this.start) return false;
        switch (this.kind(event)) {
            case 'send': case 'deliver': return this.messages.length > 0 && this.messagesOf(event).every(message => message.isRoutine);
            case 'encrypt': case 'read': case 'connected': return true;
            case 'output': return this.recorded(event).trim() === '';
            case 'file': return this.text(event).startsWith('inspected');
            case 'note': return /^(task |stack: )/.test(this.text(event));
            case 'span': return repeatsMessages(this.recorded(event));
            case 'FAULT': return /^network\.(segmentation|partial-read)/.test(this.recorded(event)) || this.#announces(event);
            default: return false;
        }
    }

    /** Whether an event is the plan of a fault, and the next event is that fault. @param {number} event */
    #announces(event) {
        const next = event + 1;
        return !isEffect(this.recorded(event)) && this.has(next) && this.steps[next] === this.steps[event]
            && (EFFECT_KINDS.has(this.kind(next)) || (this.kind(next) === 'FAULT' && isEffect(this.recorded(next))));
    }

    // Many events share one instant, and seconds pass without any. So each event has a width, and waiting adds only its logarithm.
    #orderAxis() {
        const widths = this.events.at.map((waited, i) => {
            const width = 1 + Math.log2(1 + waited / TICKS_PER_MILLISECOND) / 2;
            return this.routine[i + 1] ? width * ROUTINE_WIDTH : width;
        });
        return new Axis(runningSum(widths));
    }
}

/** The world comes first, and n6 follows n5 even if it appears after the clients. @param {number[]} names @param {string[]} strings */
function inLaneOrder(names, strings) {
    const familyOf = (/** @type {number} */ name) => strings[name].replace(/\d+$/, '');
    const families = ['world', ...names.map(familyOf)];
    return names.sort((a, b) => families.indexOf(familyOf(a)) - families.indexOf(familyOf(b)));
}

/** @param {number[]} differences */
function runningSum(differences) {
    const sums = new Float64Array(differences.length + 1);
    for (let i = 0; i < differences.length; i++) sums[i + 1] = sums[i] + differences[i];
    return sums;
}

/**
 * @param {import('./data.js').RunData['messages']} table @param {string[]} strings @param {(name: number) => number} laneOf
 * @returns {Message[]}
 */
function readMessages(table, strings, laneOf) {
    const sent = runningSum(table.sent).subarray(1);
    return table.flags.map((flags, i) => ({
        sent: sent[i],
        delivered: table.delivered[i] < 0 ? 0 : sent[i] + table.delivered[i],
        request: table.request[i] > 0 ? sent[i] - table.request[i] : 0,
        from: laneOf(table.from[i]),
        to: laneOf(table.to[i]),
        text: strings[table.text[i]],
        detail: strings[table.detail[i]],
        protocol: strings[table.protocol[i]],
        isAnswer: (flags & 1) !== 0,
        isError: (flags & 2) !== 0,
        isRoutine: (flags & 4) !== 0,
    }));
}
