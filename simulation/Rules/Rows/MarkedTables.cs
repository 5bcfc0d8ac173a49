namespace SimGraph.Rules.Rows;

/// <summary>Follows the tables of a database through changes of its schema. Each table is either compared or a gap.</summary>
internal sealed class MarkedTables<T>(RowGaps gaps)
    where T : class, IMarkedTable<T>
{
    private const string SchemaRemedy = "Change the schema before the request, or check that table in the test.";

    private readonly List<TableLayout> _marked = [];
    private readonly List<string> _omitted = [];

    public List<T> Compared { get; private set; } = [];

    /// <summary>The <see cref="TableLayout.Sql"/> of the tables that did not exist at the mark.</summary>
    public string[] Created => [.. Compared.Select(static one => one.Layout.Sql).Where(sql => !_marked.Exists(one => one.Sql == sql))];

    public T? Find(string name) => Compared.Find(table => table.Layout.Name == name);

    /// <summary>Forgets all tables, for a new mark.</summary>
    public void Clear()
    {
        Compared = [];
        _marked.Clear();
        _omitted.Clear();
    }

    /// <summary>Adds a table that exists at the mark.</summary>
    public void Add(T table)
    {
        Compared.Add(table);
        _marked.Add(table.Layout);
    }

    public void OmitLarge(T table, string limit) => Omit(table.Layout, $"it has more than {limit}", "Let the test start with fewer rows.");

    /// <summary>Stops comparing some tables, because of a statement that changes the schema.</summary>
    public void OmitAll(Predicate<T> isLost, string cause)
    {
        Compared.FindAll(isLost).ForEach(table => Omit(table.Layout, cause, SchemaRemedy));
        Compared = Compared.FindAll(table => !isLost(table));
    }

    /// <summary>Receives all tables after a change of the schema.</summary>
    public void Follow(List<T> current)
    {
        foreach (TableLayout gone in _marked.Where(old => !current.Exists(table => table.Layout.Sql == old.Sql)))
        {
            Omit(gone, "a request drops or renames it", SchemaRemedy);
        }

        foreach (T table in current)
        {
            if (Compared.Find(old => old.Layout.Sql == table.Layout.Sql) is { } earlier && !table.TryContinue(earlier))
            {
                Omit(table.Layout, "a request alters or truncates it", SchemaRemedy);
            }
        }

        Compared = current.FindAll(table => !_omitted.Contains(table.Layout.Sql));
    }

    private void Omit(TableLayout table, string cause, string remedy)
    {
        if (!_omitted.Contains(table.Sql))
        {
            _omitted.Add(table.Sql);
            gaps.AddTable(table.Name, cause, remedy);
        }
    }
}
