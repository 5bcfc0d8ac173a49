// Lets the built simgraph write the pages that the tests open.

import { execFile } from 'node:child_process';
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const programOf = name => join(ROOT, `tests/Programs/${name}/bin/Release/net11.0/SimGraph.${name}.dll`);

/** A cluster with faults and elections, which passes. */
export function writeCluster(folder) {
    return picture(folder, 'cluster.html', 0, 'repro', '7');
}

/** A client that fails when its eleventh answer is lost. Its messages, spans, log, exception and stack contain markup. */
export async function writeLostAnswer(folder) {
    const build = programOf('HostedServices');
    await writeFile(join(folder, 'compose.yaml'), JSON.stringify({
        services: {
            shop: { build, command: ['serve-markup'], healthcheck: { test: ['CMD', 'curl', '-f', 'http://localhost/'] } },
            buyer: { build, command: ['send-markup', 'http://shop'], depends_on: { shop: { condition: 'service_healthy' } } },
        },
        'x-simgraph': {
            workload: 'buyer', faults: [], script: [{ after: { request: 11, from: 'buyer', to: 'shop' }, fault: 'drop-answer' }],
        },
    }));
    return picture(folder, 'lost-answer.html', 6, 'host', 'compose.yaml', '--seed', '1');
}

/** A read that misses an earlier write. The name of a machine and the written value are markup. */
export function writeStaleRead(folder) {
    const history = [
        "{'process':0,'type':'invoke','f':'write','value':'<b>value</b>'}", "{'process':0,'type':'ok','f':'write'}",
        "{'process':1,'type':'invoke','f':'read'}", "{'process':1,'type':'ok','f':'read'}",
    ];
    const machine = `<b>name<b>="${programOf('CheckedPrograms')}" once ${history.map(line => `"${line}"`).join(' ')}`;
    return picture(folder, 'stale-read.html', 2, 'host', '--machine', machine, '--history', 'register', '--seed', '1');
}

/** The sample Tickets, with markup in its route and its code, with middleware, and with a route that no test reaches. */
export async function writeReport(folder) {
    const sample = join(folder, 'Tickets'), isSource = path => !/\/(bin|obj)$/.test(path);
    await cp(join(ROOT, 'simulation/samples/Tickets'), sample, { recursive: true, filter: isSource });
    const path = join(sample, 'Api/Program.cs');
    await writeFile(path, (await readFile(path, 'utf8')).replace(/app.MapPost.*/, `
        app.Use(async (context, next) => await next(context));
        app.MapGet("/<b>", () => "<img src=x onerror=alert(1)>");
        app.MapPost("/shows/{id}/tickets", async (int id, TicketsDb db) => await Sell(id, db));
        [Microsoft.AspNetCore.Authorization.Authorize(Roles = "Admin")]
        static async Task<IResult> Sell(int id, TicketsDb db) => await BoxOffice.SellAsync(id, db);`));
    // A second worker would JIT-compile the application again.
    return simgraph(sample, 'artifacts/report.html', 2, 'test', '--faults', '--jobs', '1');
}

/** The finding of that report, with its threads. */
export function writeReplay(folder) {
    return picture(join(folder, 'Tickets'), 'replay.html', 2, 'repro', 'artifacts/post-shows-id-tickets-overlap.simgraph', '--no-build');
}

/** The lock that two workers hold, because one of them is paused. */
export function writeDemo(folder) {
    return simgraph(folder, 'artifacts/demo.html', 0, 'demo');
}

/** The report of a session that has not chosen the scenario in which the previous one has found a failure. */
export async function writeSoak(folder) {
    const session = ['soak', '--state', 'soak.db', '--time', '1s', '--jobs', '1', '--scenario'];
    await simgraph(folder, 'soak.db', 2, ...session, 'interleavings-lost-wake-up', '--method', 'explore');
    return simgraph(folder, 'soak.html', 0, ...session, 'mailboxes', '--html', 'soak.html');
}

/** Replaces the data of any page. */
export async function writeWithData(folder, page, data) {
    const path = join(folder, 'own-data.html'), encoded = gzipSync(JSON.stringify(data)).toString('base64');
    await writeFile(path, (await readFile(page, 'utf8')).replace(/(?<=<script id="data"[^>]*>)[^<]*/, encoded));
    return path;
}

function picture(folder, page, exitCode, ...command) {
    return simgraph(folder, page, exitCode, ...command, '--picture', page);
}

function simgraph(folder, page, exitCode, ...command) {
    const all = [join(ROOT, 'soak/bin/Release/net11.0/simgraph.dll'), ...command];
    return new Promise((resolve, reject) => execFile('dotnet', all, { cwd: folder }, (error, output, errors) => {
        const code = error ? error.code : 0;
        if (code === exitCode) resolve(join(folder, page));
        else reject(new Error(`simgraph ${command.join(' ')} ended with ${code} instead of ${exitCode}:\n${output}${errors}`));
    }));
}
