using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Sqlite;
using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Suites.Guest.Rows;

/// <summary>The committed rows of a SQLite database.</summary>
internal sealed class SqliteRows(SqliteSession session, SqliteWrites written, RowGaps gaps) : IMarkedDatabase
{
    private readonly MarkedTables<SqliteTable> _tables = new(gaps);
    private string? _comparedVersion, _markedSchema, _followedSchema;

    public string Name => session.Name;

    public bool Mark()
    {
        session.InTransaction(writes: false, () =>
        {
            _tables.Clear();
            SqliteCatalog.Read(session, gaps).ForEach(MarkTable);
            _comparedVersion = session.Version;
            _markedSchema = _followedSchema = ReadSchemaVersion();
        });
        return _markedSchema is not null;
    }

    public List<RowChange> ReadChanges()
    {
        session.InTransaction(writes: false, Compare);
        return Caller.Unsimulated(() => _tables.Compared.SelectMany(static table => table.Changes()).ToList());
    }

    public RowEditor? EditorOf(string table) => _tables.Find(table) is { } found ? new SqliteEditor(session, found.Layout) : null;

    public void Restore()
    {
        // Without a change, no lock for writing is needed, which a read-only database would refuse.
        session.InTransaction(writes: false, Compare);
        if (_tables.Compared.Exists(static table => table.HasChanged))
        {
            session.InTransaction(writes: true, () =>
            {
                Compare();
                _tables.Compared.ForEach(static table => table.Undo());
            });
        }
    }

    public bool DropCreatedTables()
    {
        string[] created = _tables.Created;
        Array.ForEach(created, table => session.InTransaction(writes: true, () => session.Query($"drop table if exists {table}")));
        return created is not [];
    }

    public void Close() => session.Close();

    private string ReadSchemaVersion() => session.Query("pragma schema_version")[0][0];

    private void MarkTable(SqliteTable table)
    {
        if (table.TryMark())
        {
            _tables.Add(table);
        }
        else
        {
            _tables.OmitLarge(table, $"{RowBudget.CopiedRowsMax} rows");
        }
    }

    private void Compare()
    {
        string? version = session.Version;
        string schema = ReadSchemaVersion();
        if (schema != _followedSchema)
        {
            _tables.Follow(SqliteCatalog.Read(session, gaps));
            _followedSchema = schema;
        }
        else if (version is not null && version == _comparedVersion)
        {
            return;
        }

        // VACUUM and changes of the schema rewrite rows without a report.
        _tables.Compared.ForEach(table => table.Compare(schema == _markedSchema ? written.BlocksOf(table.Layout.Name) : null));
        _comparedVersion = version;
    }
}
