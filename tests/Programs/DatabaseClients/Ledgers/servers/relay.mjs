// Forwards each request to the store.
import http from 'node:http';

http.createServer((request, response) => {
    const abort = () => response.destroy();
    http.request(`http://db:8080${request.url}`, { method: request.method }, answer => {
        response.writeHead(answer.statusCode ?? 502, answer.headers);
        answer.on('error', abort).pipe(response);
    }).on('error', abort).end();
}).listen(8080);
