using SQLitePCL;
using static SQLitePCL.raw;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>Three connections to one file, without a busy timeout. Results are SQLite's extended codes.</summary>
internal sealed class SqliteSequence : Sequence
{
    private const int Steps = 30;

    private readonly sqlite3[] _connections = new sqlite3[3];
    private readonly sqlite3_stmt?[] _cursors = new sqlite3_stmt?[3];
    private bool _sharesCaches;

    private string Database => $"{Folder}/db";

    protected override void Execute()
    {
        Batteries_V2.Init();
        (_sharesCaches, bool changesFiles) = (Random.Next(4) == 0, Random.Next(3) == 0);
        Open(0, mode: "rwc");
        Run(0, $"pragma journal_mode={Pick("delete", "wal", "wal", "wal", "truncate", "persist")}");
        Ask("Fill", "0", () => sqlite3_exec(_connections[0], "create table t(x); insert into t values(1),(2)"));
        Run(0, "vacuum into 'FOLDER/copy'");
        Array.ForEach([1, 2], index => Open(index, Pick("rwc", "rwc", "rwc", "rw", "ro")));
        for (int step = 0; step < Steps; step++)
        {
            int index = Random.Next(_connections.Length);
            switch (Random.Next(30))
            {
                case 0 or 1 when _cursors[index] is null:
                    Ask("OpenCursor", $"{index}", () => sqlite3_prepare_v2(_connections[index], "select x from t", out _cursors[index])
                        is not SQLITE_OK and int error ? error : sqlite3_step(_cursors[index]));
                    break;
                case < 3:
                    Do("CloseCursor", $"{index}", () => CloseCursor(index));
                    break;
                case 3 or 4:
                    Close(index);
                    Open(index, Pick("rwc", "rwc", "rwc", "rw", "ro"));
                    break;
                case 5 or 6 when changesFiles:
                    ChangeFile();
                    break;
                case 7:
                    ListFiles();
                    break;
                case 8:
                    CallFunction(index);
                    break;
                default:
                    Run(index, Random.Next(4) == 0 ? RareStatement() : CommonStatement());
                    break;
            }
        }

        Array.ForEach([0, 1, 2], Close);
        ListFiles();
    }

    private static string Query(sqlite3 connection, string sql)
    {
        int code = sqlite3_prepare_v2(connection, sql, out sqlite3_stmt statement);
        using (statement)
        {
            code = code != SQLITE_OK ? code : sqlite3_step(statement);
            return code != SQLITE_ROW ? $"code {code}" : string.Join(',', Enumerable.Range(0, sqlite3_column_count(statement))
                .Select(column => sqlite3_column_text(statement, column).utf8_to_string()));
        }
    }

    private string CommonStatement() => Pick(
        "begin", "begin immediate", "begin exclusive", "commit", "commit", "commit", "rollback", "insert into t values(3)",
        "insert into t values(3)", "insert into t values(zeroblob(9000))", "select count(*) from t", "select count(*) from t",
        "delete from t where rowid>3", "vacuum", $"pragma wal_checkpoint({Pick("passive", "restart", "truncate")})",
        $"pragma journal_mode={Pick("wal", "wal", "delete", "delete", "persist", "memory")}", "pragma integrity_check");

    private string RareStatement() => Pick(
        "pragma locking_mode=exclusive", "pragma locking_mode=normal", "pragma read_uncommitted=1", "pragma cache_size=1",
        "pragma journal_size_limit=100", "pragma data_version", "pragma database_list", "savepoint s", "rollback to s",
        "insert into t select zeroblob(5000) from t limit 6", "create temp table scratch as select * from t",
        $"attach '{Pick("FOLDER/copy", "FOLDER/new", "FOLDER/db", "FOLDER/no/folder", "FOLDER", "")}' as other",
        $"attach 'file:FOLDER/copy?{Pick("mode=ro", "cache=shared", "cache=private", "mode=memory&cache=shared")}' as other",
        "create table other.t(x)", "insert into other.t values(4)", "select count(*) from other.t", "detach other",
        $"vacuum into 'FOLDER/{Pick("copy", "new")}'");

    private void Run(int index, string sql) =>
        Ask(sql, $"{index}", () => Query(_connections[index], sql.Replace("FOLDER", Folder, StringComparison.Ordinal)));

    private void Open(int index, string mode)
    {
        const int Flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_URI;
        (string cache, int flag) = _sharesCaches ? Pick(("&cache=shared", 0), ("", SQLITE_OPEN_SHAREDCACHE), ("", 0)) : ("", 0);
        int code = sqlite3_open_v2($"file:{Database}?mode={mode}{cache}", out _connections[index], Flags | flag, null);
        Ask("Open", $"{index}, {mode}{cache}, {flag}", () => code);
        if (code != SQLITE_OK)
        {
            Close(index);
            _ = sqlite3_open_v2(":memory:", out _connections[index], Flags, null);
        }

        // A real flush changes no result, and takes long.
        _ = sqlite3_extended_result_codes(_connections[index], 1);
        _ = Query(_connections[index], "pragma synchronous=off");
    }

    private void CloseCursor(int index)
    {
        _cursors[index]?.Dispose();
        _cursors[index] = null;
    }

    private void Close(int index)
    {
        CloseCursor(index);
        _connections[index].Dispose();
    }

    private void CallFunction(int index)
    {
        const int ChunkSize = 6, PersistLog = 10, HasMoved = 20;
        (int operation, int value) = Pick((ChunkSize, 20_000), (PersistLog, 1), (PersistLog, -1), (HasMoved, 0), (0, 0), (0, 1));
        Ask(operation == 0 ? "Backup" : "Control", $"{index}, {operation}, {value}", () =>
        {
            if (operation != 0)
            {
                return $"{Databases.Control(_connections[index], operation, ref value)} {value}";
            }

            _ = sqlite3_open($"{Folder}/copy", out sqlite3 copy);
            using (copy)
            {
                _ = Query(copy, "pragma synchronous=off");
                (sqlite3 target, sqlite3 source) = value == 0 ? (copy, _connections[index]) : (_connections[index], copy);
                using sqlite3_backup backup = sqlite3_backup_init(target, "main", source, "main");
                return backup.IsInvalid ? sqlite3_extended_errcode(target) : sqlite3_backup_step(backup, -1);
            }
        });
    }

    private void ChangeFile()
    {
        (string name, Action change) = Pick<(string, Action)>(
            ("Delete", () => File.Delete(Database)),
            ("DeleteLog", () => File.Delete($"{Database}-wal")),
            ("DeleteIndex", () => File.Delete($"{Database}-shm")),
            ("DeleteJournal", () => File.Delete($"{Database}-journal")),
            ("MoveAway", () => File.Move(Database, $"{Folder}/copy", overwrite: true)),
            ("MoveOver", () => File.Move($"{Folder}/copy", Database, overwrite: true)),
            ("CopyAway", () => File.Copy(Database, $"{Folder}/copy", overwrite: true)),
            ("CopyOver", () => File.Copy($"{Folder}/copy", Database, overwrite: true)),
            ("Link", () => File.CreateSymbolicLink($"{Folder}/new", "db")),
            ("HardLink", () => File.CreateHardLink($"{Folder}/new", Database)),
            ("OpenAlone", () => File.OpenHandle(Database, share: FileShare.None).Dispose()));
        Do(name, string.Empty, change);
    }

    private void ListFiles() => Ask("Files", string.Empty, () => string.Join(' ', Directory.GetFiles(Folder).Order(StringComparer.Ordinal)
        .Select(static file => $"{Path.GetFileName(file)}={new FileInfo(file).Length}")));
}
