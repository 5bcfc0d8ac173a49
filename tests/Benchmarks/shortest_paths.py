"""Compares the CPU time of shortest paths on simgraph-server with a search from both ends over SQLite. Needs Linux.

    python3 shortest_paths.py SERVER...

SERVER is the command that starts the server. Both sides get the same random graph and the same pairs, and must find equal lengths.
"""
import json
import os
import random
import socket
import sqlite3
import subprocess
import sys
import tempfile
import time
import urllib.request
from pathlib import Path
from typing import Any

NODES, EDGES, PAIRS, ROUNDS = 200_000, 800_000, 300, 3
OUT, IN = "select b from edges where a = ?1", "select a from edges where b = ?1"
STATEMENTS = {"both": [f"{OUT} union all {IN}"] * 2, "out": [OUT, IN]}


def free_address() -> str:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return f"127.0.0.1:{listener.getsockname()[1]}"


def query(http: str, body: dict[str, Any]) -> list[Any]:
    with urllib.request.urlopen(f"http://{http}/query", json.dumps(body).encode()) as answer:
        *results, last = map(json.loads, answer)
    assert "end" in last, last
    return results


def length_on_server(http: str, start: str, end: str, direction: str) -> int | None:
    paths = query(http, {"nodes": start, "follow": {"direction": direction, "depth": 50, "to": end}, "paths": "shortest"})
    return len(paths[0]["path"]) // 2 if paths else None


def length_in_sqlite(database: sqlite3.Connection, start: int, end: int, direction: str) -> int | None:
    if start == end:
        return 0
    seen, levels, length = [{start}, {end}], [[start], [end]], 0
    while all(levels):
        side = int(len(levels[1]) < len(levels[0]))
        level, levels[side], length = levels[side], [], length + 1
        for node in level:
            for (neighbour,) in database.execute(STATEMENTS[direction][side], (node,)):
                if neighbour in seen[1 - side]:
                    return length
                if neighbour not in seen[side]:
                    seen[side].add(neighbour)
                    levels[side].append(neighbour)
    return None


def cpu_seconds(process: int) -> float:
    fields = Path(f"/proc/{process}/stat").read_text().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def load(folder: Path, server: list[str], member: str, choose: random.Random) -> sqlite3.Connection:
    edges = [(choose.randrange(NODES), choose.randrange(NODES)) for _ in range(EDGES)]
    (folder / "nodes.csv").write_text("id:ID,k:long\n" + "".join(f"{i},{i}\n" for i in range(NODES)))
    (folder / "edges.csv").write_text(":START_ID,:END_ID\n" + "".join(f"{a},{b}\n" for a, b in edges))
    subprocess.run([*server, "import", "--to", member, folder / "nodes.csv", folder / "edges.csv"], check=True)
    database = sqlite3.connect(folder / "graph.db")
    database.execute("create table edges (a int, b int)")
    database.executemany("insert into edges values (?, ?)", edges)
    database.executescript("create index outgoing on edges (a, b); create index incoming on edges (b, a)")
    return database


def compare(database: sqlite3.Connection, http: str, process: int, choose: random.Random) -> None:
    ids = {node["properties"]["k"]["int64"]: node["node"] for node in query(http, {"nodes": {}})}
    for number in range(1, ROUNDS + 1):
        for direction in STATEMENTS:
            pairs = [(choose.randrange(NODES), choose.randrange(NODES)) for _ in range(PAIRS)]
            before = time.process_time()
            expected = [length_in_sqlite(database, a, b, direction) for a, b in pairs]
            sqlite = (time.process_time() - before) / PAIRS
            before = cpu_seconds(process)
            assert [length_on_server(http, ids[a], ids[b], direction) for a, b in pairs] == expected
            ours = (cpu_seconds(process) - before) / PAIRS
            print(f"round {number}, {direction}: server {1000 * ours:.2f} ms, SQLite {1000 * sqlite:.2f} ms, ratio {ours / sqlite:.1f}")


def main(server: list[str]) -> None:
    member, http, choose = free_address(), free_address(), random.Random(1)
    with tempfile.TemporaryDirectory() as folder:
        options = ["--id", "1", "--member", f"1={member}", "--http", http, "--data", f"{folder}/data"]
        with subprocess.Popen([*server, *options], stdout=subprocess.DEVNULL) as process:
            try:
                subprocess.run([*server, "init", "--from", member], check=True)
                compare(load(Path(folder), server, member, choose), http, process.pid, choose)
            finally:
                process.terminate()


if __name__ == "__main__":
    main(sys.argv[1:] or sys.exit(__doc__))
