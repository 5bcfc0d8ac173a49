"""Keeps each entry as a file."""

import os
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

FOLDER = "/data"


class Entries(BaseHTTPRequestHandler):
    def do_PUT(self) -> None:
        with open(os.path.join(FOLDER, os.path.basename(self.path)), "ab", buffering=0) as file:
            file.write(b"added")
            if os.environ.get("FSYNC") != "off":
                os.fsync(file.fileno())
        self.answer(b"")

    def do_GET(self) -> None:
        self.answer(" ".join(os.listdir(FOLDER)).encode())

    def answer(self, body: bytes) -> None:
        self.send_response_only(HTTPStatus.OK)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


ThreadingHTTPServer(("", 8080), Entries).serve_forever()
