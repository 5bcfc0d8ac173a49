import { decode } from './data.js';
import { byId } from './dom.js';
import { openSuite } from './suite.js';
import { openRun } from './viewer.js';

/** @type {import('./data.js').PageData | import('./data.js').SuiteData} */
const data = await decode(byId('data').textContent ?? '');
byId('plain').hidden = true;
if ('findings' in data) await openSuite(data);
else openRun(data);
performance.mark('opened');
