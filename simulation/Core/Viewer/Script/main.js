import { decode } from './data.js';
import { byId } from './dom.js';
import { Viewer } from './viewer.js';

const data = await decode(byId('data').textContent ?? '');
byId('plain').hidden = true;
byId('page').hidden = false;
new Viewer(data).open();
performance.mark('opened');
