// A single server has no change streams, and the command dbHash waits for open transactions. So each comparison reads all documents, and
// decodes only those whose bytes differ.

using SimGraph.Rules.Protocols.MongoDb;
using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Model.Servers.MongoDb;

/// <summary>The committed documents of a MongoDB database.</summary>
internal sealed class MongoRows(IDatabaseServer server, DatabaseLogin login, RowGaps gaps) : IMarkedDatabase
{
    private const int LockMilliseconds = 2000;
    private const int BatchBytesMax = 1 << 20;

    private readonly MarkedTables<MongoTable> _tables = new(gaps);
    private MongoSession? _session;

    public string Name => login.Database;

    public bool IsOptional => true;

    private MongoSession Session => _session ??= new MongoSession(server, Name);

    public bool Adopt(DatabaseLogin other) => other.Database == Name;

    public bool Mark()
    {
        _tables.Clear();
        foreach (MongoTable table in ReadCatalog())
        {
            table.Marked = Read(table, limit: RowBudget.CopiedRowsMax + 1);
            if (table.Marked.Count > RowBudget.CopiedRowsMax)
            {
                _tables.OmitLarge(table, $"{RowBudget.CopiedRowsMax} documents");
            }
            else
            {
                _tables.Add(table);
            }
        }

        return true;
    }

    public List<RowChange> ReadChanges()
    {
        _tables.Follow(ReadCatalog());
        List<RowChange> changes = [];
        foreach (MongoTable table in _tables.Compared)
        {
            List<BsonValue> present = Read(table);
            changes.AddRange(server.Compute(() => table.Changes(present)));
        }

        return changes;
    }

    public void Restore()
    {
        _tables.Follow(ReadCatalog());
        foreach (MongoTable table in _tables.Compared)
        {
            try
            {
                // A replaced document keeps its place in the answers to queries without an order.
                Undo(table, replaces: true);
            }
            catch (DatabaseException failure) when (failure.Code == MongoSession.DuplicateKey)
            {
                // Two documents have exchanged a unique value.
                Undo(table, replaces: false);
            }
        }
    }

    public bool DropCreatedTables()
    {
        string[] created = _tables.Created;
        Array.ForEach(created, name => Session.Execute(("drop", name), ("maxTimeMS", LockMilliseconds)));
        return created is not [];
    }

    public void Close() => _session?.Close();

    private static BsonValue FilterOf(BsonValue document) => BsonValue.Of((MongoTable.Id, document[MongoTable.Id]!));

    private List<BsonValue> Read(MongoTable table, int limit = int.MaxValue) =>
        Session.Query(("find", table.Layout.Name), ("limit", limit), ("batchSize", limit), ("maxTimeMS", LockMilliseconds));

    private List<MongoTable> ReadCatalog()
    {
        List<BsonValue> entries;
        try
        {
            entries = Session.Query(("listCollections", 1));
        }
        catch (DatabaseException failure) when (failure.Code == MongoSession.Unauthorized)
        {
            Session.LogIn();
            entries = Session.Query(("listCollections", 1));
        }

        return server.Compute(() =>
            entries.OrderBy(static entry => entry["name"]!.Text, StringComparer.Ordinal).Select(TableOf).OfType<MongoTable>().ToList());
    }

    private MongoTable? TableOf(BsonValue entry)
    {
        string name = entry["name"]!.Text!;
        if (entry["type"]?.Text == "view" || name.StartsWith("system.", StringComparison.Ordinal))
        {
            return null;
        }

        if (entry["type"]?.Text == "timeseries" || entry["options"]?["capped"]?.Text == "true")
        {
            gaps.AddTable(name, "a capped collection or a time series cannot be restored");
            return null;
        }

        return new MongoTable(name, entry["info"]?["uuid"]?.Text);
    }

    private void Undo(MongoTable table, bool replaces)
    {
        List<BsonValue> present = Read(table);
        List<(BsonValue? Old, BsonValue? Now)> changed = server.Compute(() => table.Compare(present));
        IEnumerable<BsonValue> deletions =
            from pair in changed
            where pair.Now is not null && (pair.Old is null || !replaces)
            select BsonValue.Of(("q", FilterOf(pair.Now!)), ("limit", 1));
        IEnumerable<BsonValue> replacements =
            from pair in changed
            where pair.Old is not null
            select BsonValue.Of(("q", FilterOf(pair.Old!)), ("u", pair.Old!), ("upsert", true));
        Write(table, "delete", "deletes", deletions);
        Write(table, "update", "updates", replacements);
    }

    private void Write(MongoTable table, string command, string list, IEnumerable<BsonValue> statements)
    {
        BsonValue[] all = server.Compute(statements.ToArray);
        int longest = all.Select(static one => one.Bytes.Length).DefaultIfEmpty(1).Max();
        foreach (BsonValue[] batch in all.Chunk(Math.Max(1, BatchBytesMax / longest)))
        {
            // A document may be older than the validator of its collection.
            Session.Execute(
                (command, table.Layout.Name), (list, batch), ("bypassDocumentValidation", true), ("maxTimeMS", LockMilliseconds));
        }
    }
}
