"""A small bookshop on SimGraph, with the standard library only.

    WRITE_TOKEN=... READ_TOKEN=... python3 bookshop.py http://NODE:PORT http://READ_REPLICA:PORT
"""
import csv
import io
import json
import os
import sys
import urllib.error
import urllib.request
from collections.abc import Iterable
from http.client import HTTPResponse
from typing import Any

Json = Any

NODE, REPLICA = sys.argv[1:]
WRITER, READER = os.environ["WRITE_TOKEN"], os.environ["READ_TOKEN"]
BOOKS = """title:ID,genre,price:double,stock:int,topics:json
Emma,novel,5,3,"{""vector"":[1,0]}"
Ulysses,novel,10.5,1,"{""vector"":[0.8,0.3]}"
Odyssey,epic,10,4,"{""vector"":[0.1,1]}"
Aeneid,epic,15,2,"{""vector"":[0.4,1]}"
"""
SUGGESTIONS = "from,to\nEmma,Ulysses\nUlysses,Odyssey\nAeneid,Odyssey\n"


def send(url: str, body: Json = None, token: str = READER, content_type: str = "application/json") -> HTTPResponse:
    headers = {"Authorization": f"Bearer {token}", "Content-Type": content_type, "Prefer": "large-integers=strings"}
    text = json.dumps(body) if isinstance(body, dict) else body
    return urllib.request.urlopen(urllib.request.Request(url, text.encode() if text else None, headers), timeout=90)


def ask(url: str, body: Json = None, **options: str) -> Json:
    with send(url, body, **options) as answer:
        return json.load(answer)


def change(operation: Json, token: str = WRITER) -> Json:
    return ask(f"{NODE}/commands", {"operations": [operation]}, token=token)["results"][0]


def import_csv(**files: str) -> Json:
    """The name of each file is the label of its nodes, or the type of its edges."""
    parts = "".join(f'--part\r\nContent-Disposition: form-data; name="{name}"\r\n\r\n{text}\r\n' for name, text in files.items())
    return ask(f"{NODE}/import?format=csv", f"{parts}--part--\r\n", token=WRITER, content_type="multipart/form-data; boundary=part")


def query(index: int, **members: Json) -> list[Json]:
    """Asks the read replica, which waits until it has applied the log up to the index."""
    with send(f"{REPLICA}/query?at-least={index}", members) as answer:
        *results, last = map(json.loads, answer)
    if "end" not in last:
        raise RuntimeError(f"the answer is incomplete: {last}")
    return results


def titles(nodes: Iterable[Json]) -> str:
    return ", ".join(node["properties"]["title"]["text"] for node in nodes)


def load_catalog() -> int:
    summary: Json = {}
    for _ in range(2):  # A repeated import changes nothing, so it is safe after any failure.
        summary = import_csv(book=BOOKS, suggests=SUGGESTIONS)
        print("import: {nodes} nodes, {edges} edges, repeated: {repeated}".format(**summary))
    change({"define-index": {"of": "nodes", "key": "price"}})
    found = ask(f"{NODE}/nodes?property=price&from=5&to=15")["nodes"]
    print("5 <= price < 15:", titles(ask(f"{NODE}/nodes/{node}") for node in found))
    return summary["index"]


def explore(index: int) -> None:
    books = {"label": "book"}
    follow = {"type": "suggests", "depth": 3, "to": {"where": {"title": "Odyssey"}}}
    [shortest] = query(index, nodes={"where": {"title": "Emma"}}, follow=follow, paths="shortest")
    print("path:", titles(shortest["path"][::2]))
    for group in query(index, nodes=books, by="genre", sum="stock", sort="genre"):
        print(f"{group['by']['genre']['text']}: {group['count']} titles, {group['sum']['stock']['int64']} in stock")
    print("nearest:", titles(query(index, nodes=books, nearest={"property": "topics", "to": [0, 1]}, limit=2)))
    print("highest rank:", titles(query(index, nodes=books, algorithm={"name": "page-rank"}, sort={"desc": "rank"}, limit=1)))


def register_customer() -> None:
    change({"define-index": {"of": "nodes", "key": "email"}})
    customer = {"upsert-node": {"label": "person", "key": "email", "value": "a@b", "properties": {"card": {"int64": str(2**53 + 1)}}}}
    try:
        change(customer, token=READER)
    except urllib.error.HTTPError as refusal:
        print("write with a read token:", json.load(refusal)["code"])
    print("upsert:", *change(customer), *change(customer))
    [person] = ask(f"{NODE}/nodes?label=person")["nodes"]
    print("card:", repr(ask(f"{NODE}/nodes/{person}")["properties"]["card"]["int64"]))


def export(index: int) -> None:
    with send(f"{REPLICA}/export?format=csv&of=nodes&at-least={index}") as answer:
        rows = csv.DictReader(io.StringIO(answer.read().decode("utf-8-sig")))
    print("export:", ", ".join(row["title:string"] for row in rows if row[":LABEL"] == "book"))


imported_at = load_catalog()
explore(imported_at)
register_customer()
export(imported_at)
