// InnoDB does not show the versions of rows. So the mark is a copy, and a digest of each block of rows shows what must be read again.

using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Model.Servers.MySql;

/// <summary>The committed rows of all databases of a MySQL or MariaDB server.</summary>
internal sealed class MySqlRows(IDatabaseServer server, DatabaseLogin login, RowGaps gaps) : IMarkedDatabase
{
    // Triggers cannot be disabled, so a further round undoes what they have written.
    private const int RoundsMax = 4;

    private const string LoginRemedy = "Set MYSQL_ROOT_PASSWORD of the server to a password with which root may log in from 127.0.0.1.";

    private const string Settings = """
        set sql_mode = 'ANSI_QUOTES,NO_BACKSLASH_ESCAPES,NO_AUTO_VALUE_ON_ZERO', time_zone = '+00:00', foreign_key_checks = 0,
          autocommit = 1, lock_wait_timeout = 2, innodb_lock_wait_timeout = 2, wait_timeout = 1000000;
        set names utf8mb4; set session transaction isolation level repeatable read
        """;

    private readonly MarkedTables<MySqlTable> _tables = new(gaps);
    private readonly MySqlCatalog _catalog = new(login.Database);
    private MySqlSession? _session;
    private List<string> _functions = [];
    private bool _lacksRoot;

    public string Name => server.Name;

    private MySqlSession Session => _session!;

    public bool Adopt(DatabaseLogin other)
    {
        if (_lacksRoot && other.User != login.User)
        {
            gaps.Add(GapKind.NotCompared, $"The tables on {Name} that the user {login.User} cannot see are not compared.", LoginRemedy);
        }

        return true;
    }

    public bool Mark()
    {
        if (_session is null)
        {
            LogIn();
        }

        _tables.Clear();
        _catalog.Forget();
        _functions = Session.Query(MySqlCatalog.WritingFunctions).ConvertAll(static row => row[0]!);
        foreach (MySqlTable table in _catalog.ReadIfChanged(Session)!)
        {
            if (Session.Query($"select 1 from {table.Layout.Sql} limit {RowBudget.CopiedRowsMax}, 1") is [])
            {
                _tables.Add(table);
            }
            else
            {
                _tables.OmitLarge(table, $"{RowBudget.CopiedRowsMax} rows");
            }
        }

        InTransaction(Refresh);
        _tables.Compared.ForEach(static table => table.Mark());
        return true;
    }

    public void OnSending(ObservedCall call)
    {
        if (call.Server != Name || call.Faults.Contains(MachineFaultKind.TransientError))
        {
            return;
        }

        if (server.Compute(() => _functions.Find(name => TableNames.IsCalled(name, call))) is { } function)
        {
            gaps.Add(GapKind.NotTried, $"The stored function {function} may write, but gets no deadlock.", "Call it from a procedure.");
        }
    }

    public List<RowChange> ReadChanges()
    {
        InTransaction(Refresh);
        return server.Compute(() => _tables.Compared.SelectMany(static table => table.Changes()).ToList());
    }

    public RowEditor? EditorOf(string table) => _tables.Find(table) is { } found ? new MySqlEditor(server, Session, found) : null;

    public void Restore()
    {
        bool isRestored = false;
        InTransaction(() => isRestored = TryUndo());
        if (!isRestored)
        {
            throw new DatabaseException("triggers change the restored rows") { Remedy = "Add a test without those triggers." };
        }
    }

    public bool DropCreatedTables()
    {
        string[] created = _tables.Created;
        Array.ForEach(created, table => Session.Query($"drop table if exists {table}"));
        return created is not [];
    }

    public void Close() => _session?.Close();

    private void LogIn()
    {
        _session = MySqlLogin.TryOpen(server, "root");
        _lacksRoot = _session is null;
        _session ??= MySqlLogin.TryOpen(server, login.User)
            ?? throw new DatabaseException("its server accepts none of the passwords in its environment") { Remedy = LoginRemedy };
        Session.Query(Settings);
    }

    private bool TryUndo()
    {
        for (int round = 0; round <= RoundsMax; round++)
        {
            Refresh();
            string undo = server.Compute(() => string.Concat(_tables.Compared.Select(static table => table.Undo())));
            if (undo is [])
            {
                return true;
            }

            Session.Query(undo);
        }

        return false;
    }

    private void InTransaction(Action action)
    {
        if (_catalog.ReadIfChanged(Session) is { } current)
        {
            _tables.Follow(current);
        }

        Session.Query("start transaction");
        try
        {
            action();
            Session.Query("commit");
        }
        catch (DatabaseException failure) when (failure.Code is not null)
        {
            Session.Query("rollback");
            throw;
        }
    }

    private void Refresh()
    {
        string select = string.Join(" union all ", _tables.Compared.Select(static (table, index) => table.SelectDigests(index)));
        List<string?[]> digests = select is [] ? [] : Session.Query(select);
        foreach ((int index, MySqlTable table) in _tables.Compared.Index())
        {
            string number = $"{index}";
            table.Refresh(digests.FindAll(row => row[0] == number), Session.Query);
        }
    }
}
