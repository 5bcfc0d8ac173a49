using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Sqlite;
using SimGraph.Posix;
using SimGraph.Posix.Faults;
using SimGraph.Rules.Calls;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Suites.Guest.Calls;

/// <summary>Observes the statements of SQLite. Nothing can be lost on the way to a library, but its database can be locked.</summary>
internal sealed partial class SqliteCalls(CallWatch watch)
{
    private const int Busy = 5, Locked = 6, Row = 100, Done = 101;
    private const int RunningMax = 64;
    private const int ColumnsMax = 8;

    // Microsoft.Data.Sqlite and System.Data.SQLite retry for 30 seconds before the application sees the error.
    public static readonly TimeSpan LockTime = TimeSpan.FromSeconds(31);
    private static readonly TimeSpan RetryPauseMax = TimeSpan.FromMilliseconds(200);

    private readonly List<Execution> _running = [];
    private readonly TextCache<SqlStatement[]> _statements = Caller.Unsimulated(SqlStatement.NewCache);

    // The names come from Path.GetTempFileName or from a GUID. A file with a fixed name may be the developer's, even in that folder.
    [GeneratedRegex("^" + ProgramUser.TemporaryFolder + @"/(tmp\w{6}\.tmp|.*[0-9a-f]{8}(-?[0-9a-f]{4}){6})")]
    private static partial Regex TemporaryFile { get; }

    private SqliteLibraries Sqlite => watch.Process.Assemblies.Sqlite;

    private World World => watch.Process.Machine.World;

    /// <summary>Takes the place of <c>sqlite3_step</c>.</summary>
    public int Step(nint statement)
    {
        Execution? execution = _running.Find(known => known.Statement == statement);
        if (!Is("sqlite3_stmt_busy", statement))
        {
            execution = Begin(statement, execution);
        }

        if (execution?.Refusal is { } fault && World.Now < fault.At + LockTime)
        {
            watch.Process.Trails.OnFailure(watch.Process.Causes.OnLocalError(fault));
            return Record(execution, Busy);
        }

        Sqlite.Writes.Running++;
        int result = (int)Sqlite.Call("sqlite3_step", statement);
        Sqlite.Writes.Running--;
        return execution is null ? result : Record(execution, result);
    }

    private ObservedCall? Describe(string sql, string withValues, SqlSecrets secrets)
    {
        string shape = SqlText.ShapeOf(SqlText.Shorten(sql));
        string text = SqlText.Shorten(secrets.Text);
        SqlStatement[] statements = _statements.Get(sql);
        bool isRoutine = shape.StartsWith("PRAGMA", StringComparison.OrdinalIgnoreCase)
            || (shape.StartsWith("SELECT", StringComparison.OrdinalIgnoreCase) && !statements.Any(static sql => sql.Facts.HasFrom));
        return isRoutine ? null : new ObservedCall(shape, MessageText.Line(text, SqlText.LineMax))
        {
            Protocol = CallProtocol.Sqlite,
            Server = "sqlite",
            Statements = statements,
            NullParameters = SqlText.CountNulls(withValues) - SqlText.CountNulls(sql),
            Writes = Array.Exists(statements, static one => one.Facts.Changes || one.Facts.Commits),
        };
    }

    private static bool UsesLatestWrite(ObservedCall call) => call.Statements.Any(static sql =>
        sql.Text.Contains("last_insert_rowid", StringComparison.OrdinalIgnoreCase)
        || sql.Text.Contains("changes(", StringComparison.OrdinalIgnoreCase));

    private static DatabaseLifetime LifetimeOf(string file) => file switch
    {
        [] => DatabaseLifetime.InMemory,
        _ when Caller.Unsimulated(() => TemporaryFile.IsMatch(file)) => DatabaseLifetime.Temporary,
        _ => DatabaseLifetime.Unknown,
    };

    private bool IsShared(nint connection) =>
        Text("sqlite3_db_filename", connection) is [] && !Sqlite.Connections.Contains((connection, watch.Owner.Value));

    private bool IsIdle(nint connection)
    {
        nint statement = Sqlite.Call("sqlite3_next_stmt", connection);
        while (statement != 0 && !Is("sqlite3_stmt_busy", statement))
        {
            statement = Sqlite.Call("sqlite3_next_stmt", connection, statement);
        }

        return statement == 0 && Is("sqlite3_get_autocommit", connection);
    }

    // A held statement must not join the transaction that another request has begun in the meantime.
    private void AwaitTurn(nint connection)
    {
        TimeSpan limit = World.Now + LockTime;
        while (World.Now < limit && IsShared(connection) && !IsIdle(connection))
        {
            Caller.Threads.Suspend(RetryPauseMax);
        }
    }

    private Execution? Begin(nint statement, Execution? previous)
    {
        // The address of a statement may be reused, so a retry is recognized by its text. Addresses must not influence the run.
        nint connection = Sqlite.Call("sqlite3_db_handle", statement);
        string sql = Text("sqlite3_sql", statement);
        int owner = watch.Owner.Value;
        if (!Sqlite.Connections.Exists(known => known.Handle == connection))
        {
            Sqlite.Connections.Add((connection, owner));
            Sqlite.Writes.Watch(Sqlite, connection);
            watch.OpeningDatabase?.Invoke();
        }

        previous?.Statement = 0;
        if (_running.Find(known => known.Sql == sql && known.Owner == owner && IsRetriedByDriver(known)) is { } retried)
        {
            retried.Statement = statement;
            return retried;
        }

        string? withValues = watch.Origins.MayOwn ? Expand(statement) : null;
        SqlSecrets? secrets = withValues is null ? null : Caller.Unsimulated(() => new SqlSecrets(withValues));
        ObservedCall? call = secrets is null ? null : Caller.Unsimulated(() => Describe(sql, withValues!, secrets));
        call = call is null ? null : call with
        {
            IsInTransaction = !Is("sqlite3_get_autocommit", connection),
            Lifetime = LifetimeOf(Text("sqlite3_db_filename", connection)),
        };
        if (call is null || watch.Add(call with { Faults = FaultsOf(call, statement, connection) }) is not { } entry)
        {
            return null;
        }

        if (!entry.Call.Faults.Contains(MachineFaultKind.Hold) && !call.Writes && !UsesLatestWrite(call))
        {
            watch.AddGap(entry.Call.Owner, CallGaps.SharedConnection);
        }

        FaultMark? fault = entry.Fault is null ? null : watch.Client.Report(entry);
        bool isHeld = entry.Fault?.Action == CallAction.Hold;
        if (entry.ActionOn(CallPart.Request) == CallAction.Hold)
        {
            watch.AwaitRelease(entry);
            AwaitTurn(connection);
        }

        if (entry.ActionOn(CallPart.Answer) == CallAction.Hold)
        {
            Sqlite.WasReset = ended => HoldAnswer(ended == statement ? entry : null);
        }

        World.Trace.Note(watch.Process.Machine, call.Server, call.Text);
        if (_running.Count >= RunningMax)
        {
            _running.RemoveAt(0);
        }

        _running.Add(new(entry, sql, secrets!, owner) { Statement = statement, Refusal = isHeld ? null : fault });
        return _running[^1];
    }

    // Until its reset, a query keeps its lock, so that no writer could overtake it.
    private void HoldAnswer(RunningCall? query)
    {
        if (query is not null)
        {
            Sqlite.WasReset = null;
            watch.AwaitRelease(query);
        }
    }

    // After an exception, the next attempt is the application's.
    private bool IsRetriedByDriver(Execution execution) => World.Now < execution.RetriesUntil
        && (execution.Refusal is null || watch.Process.Trails.Current is { HasFailed: true, Handled: null });

    private List<MachineFaultKind> FaultsOf(ObservedCall call, nint statement, nint connection)
    {
        const int Reading = 1, Writing = 2;
        bool readsTable = call.Statements.Any(static sql => sql.Facts.HasFrom);
        int needed = !Is("sqlite3_stmt_readonly", statement) ? Writing : readsTable ? Reading : 0;

        // Before version 3.34, SQLite does not reveal the locks of a transaction.
        int held = Sqlite.Find("sqlite3_txn_state") != 0 ? (int)Sqlite.Call("sqlite3_txn_state", connection)
            : Is("sqlite3_get_autocommit", connection) ? 0 : Writing;
        List<MachineFaultKind> faults = held < needed ? [.. CallFault.With(CallPart.Request, CallAction.Refuse)] : [];

        // Tests keep a database in memory by giving one connection to all requests. Those can overlap only while it is idle.
        if (!IsShared(connection) || (IsIdle(connection) && !UsesLatestWrite(call)))
        {
            faults.AddRange(CallFault.With(CallPart.Request, CallAction.Hold));
        }

        return faults;
    }

    private int Record(Execution execution, int result)
    {
        if (result == Row && execution.Rows++ == 0)
        {
            execution.FirstRow = ReadRow(execution);
        }

        ObservedCall call = execution.Entry.Call;
        nint connection = Sqlite.Call("sqlite3_db_handle", execution.Statement);
        string verb = call.Name.Split(' ')[0].ToUpperInvariant();
        int? changed = result == Done && verb is "INSERT" or "UPDATE" or "DELETE" ? (int)Sqlite.Call("sqlite3_changes", connection) : null;
        bool isQuery = changed is null && result is Row or Done && Is("sqlite3_column_count", execution.Statement);
        string answer = result switch
        {
            _ when changed is not null => $"{verb} {changed}",
            _ when isQuery => $"{MessageText.Count(execution.Rows, "row")}{execution.FirstRow}{(execution.Rows > 1 ? ", ..." : null)}",
            Done => verb,
            _ => $"error {result}: {Text("sqlite3_errstr", result)}",
        };
        execution.Entry.Call = call with
        {
            Answer = answer,
            IsError = result is not (Row or Done),
            HasNoRows = isQuery ? execution.Rows == 0 : changed == 0,
        };

        // The lowest byte of an extended result is the primary one.
        execution.RetriesUntil = (byte)result is Busy or Locked ? World.Now + RetryPauseMax : default;
        if (result == Done)
        {
            _running.Remove(execution);
        }

        return result;
    }

    // Reading a value as another type would convert it for the program too.
    private unsafe string ReadRow(Execution execution)
    {
        const int Integer = 1, Real = 2, Characters = 3, Bytes = 4;
        nint statement = execution.Statement;
        var readReal = (delegate* unmanaged<nint, int, double>)Sqlite.Find("sqlite3_column_double");
        int count = (int)Sqlite.Call("sqlite3_column_count", statement);
        (List<string> values, List<string> names) = ([], []);
        for (int i = 0; i < Math.Min(count, ColumnsMax); i++)
        {
            names.Add(Text("sqlite3_column_name", statement, i));
            values.Add((int)Sqlite.Call("sqlite3_column_type", statement, i) switch
            {
                Integer => Sqlite.Call("sqlite3_column_int64", statement, i).ToString(CultureInfo.InvariantCulture),
                Real => readReal(statement, i).ToString(CultureInfo.InvariantCulture),
                Characters => $"'{Text("sqlite3_column_text", statement, i).Replace("'", "''", StringComparison.Ordinal)}'",
                Bytes => "(bytes)",
                _ => "NULL",
            });
        }

        return Caller.Unsimulated(() =>
        {
            values = execution.Secrets.HideRow(names, values);

            // The name of a computed column is its whole expression, which the statement shows already.
            IEnumerable<string> columns = names.Zip(values, static (name, value) => IsIdentifier(name) ? $"{name} = {value}" : value);
            string row = values is [var only] ? $": {only}" : $": ({string.Join(", ", columns)}{(count > ColumnsMax ? ", ..." : null)})";
            return MessageText.Line(row, MessageText.ValueMax);
        });

        static bool IsIdentifier(string name) =>
            name is [not (>= '0' and <= '9'), ..] && name.All(static one => char.IsLetterOrDigit(one) || one == '_');
    }

    private string? Expand(nint statement)
    {
        nint text = Sqlite.Call("sqlite3_expanded_sql", statement);
        string? expanded = Marshal.PtrToStringUTF8(text);
        Sqlite.Call("sqlite3_free", text);
        return expanded;
    }

    private bool Is(string function, nint subject) => (int)Sqlite.Call(function, subject) != 0;

    private string Text(string function, nint subject, int column = 0) =>
        Marshal.PtrToStringUTF8(Sqlite.Call(function, subject, column)) ?? string.Empty;

    private sealed class Execution(RunningCall entry, string sql, SqlSecrets secrets, int owner)
    {
        public RunningCall Entry => entry;

        public string Sql => sql;

        public SqlSecrets Secrets => secrets;

        public int Owner => owner;

        public nint Statement { get; set; }

        public FaultMark? Refusal { get; init; }

        /// <summary>Until this time, the same statement is the driver's next attempt, and no new call.</summary>
        public TimeSpan RetriesUntil { get; set; }

        public int Rows { get; set; }

        public string? FirstRow { get; set; }
    }
}
