import { breakable, commandBlock, element, jumpButton, seconds } from './dom.js';

/** @import { Run } from './run.js' */

const CAUSES_MAX = 20;

/** @param {HTMLElement} box @param {Run} run @param {number} event @param {(event: number) => void} select */
export function showDetails(box, run, event, select) {
    const facts = [`${seconds(run.at(event), 6)} s`, `event #${event}`, `step ${run.steps[event]}`];
    if (run.lasted(event)) facts.push(`lasted ${seconds(run.lasted(event), 6)} s`);
    if (run.task(event)) facts.push(`task ${run.task(event)}`);
    const messages = run.messagesOf(event), recorded = run.recorded(event);
    const links = (/** @type {string} */ heading, /** @type {number[]} */ events) => events.length === 0 ? [] : [
        element('h2', '', heading),
        element('ol', '', ...events.map(other => element('li', '', eventButton(run, other, select)))),
    ];
    const related = new Set(messages.flatMap(({ request, sent, delivered }) => [request, sent, delivered]));
    for (const answer of messages.length > 0 ? run.messages : []) {
        if (answer.request === messages[0].sent) related.add(answer.sent);
    }

    box.replaceChildren(
        element('h2', '', `${run.kind(event)} on ${run.machine(event)}`),
        element('p', 'quiet', facts.join(' · ')),
        ...messages.map(({ protocol, from, to, text, detail, delivered }) => element(
            'pre', '', `${run.machines[from]} → ${run.machines[to]} ${text}`, protocol ? `  (${protocol})` : '',
            delivered ? '' : '\nThis message never arrived.',
            detail && detail.replace(/\s+/g, ' ') !== text ? `\n${detail}` : '')),
        element('pre', '', run.text(event)),
        ...(recorded && !recorded.endsWith(run.text(event)) ? [element('pre', 'quiet', `In the log: ${recorded}`)] : []),
        ...links('Same exchange', [...related].filter(other => other > 0 && other !== event).slice(0, CAUSES_MAX)),
        ...(run.stack(event) ? [element('h2', '', 'Stack'), element('pre', 'stack', run.stack(event))] : []),
        ...commandBlock('Break here', run.break.replaceAll('{step}', String(run.steps[event]))),
        ...links('Causes, the nearest first', causesOf(run, event)));
    box.scrollTop = 0;
}

/** @param {Run} run @param {number} event @param {(event: number) => void} select */
export function eventButton(run, event, select) {
    const needsKind = run.messagesOf(event).length === 0 && !['step', 'operation', 'phase', 'note'].includes(run.kind(event));
    const summary = run.summary(event), name = `${run.machine(event)} `;
    const text = summary.startsWith(name) ? summary : `${name}${needsKind ? `${run.kind(event)} ` : ''}${summary}`;
    return jumpButton(
        () => select(event), element('span', 'time', seconds(run.at(event))),
        element('span', '', ...breakable(text.split('\n')[0])));
}

/** The direct cause, and the earlier ones that are not routine. @param {Run} run @param {number} event */
function causesOf(run, event) {
    const causes = [];
    for (let cause = run.cause(event); cause > 0 && causes.length < CAUSES_MAX; cause = run.cause(cause)) {
        if (causes.length === 0 || !run.routine[cause]) causes.push(cause);
    }
    return causes;
}
