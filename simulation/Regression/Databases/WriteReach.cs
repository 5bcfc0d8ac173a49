using SimGraph.Rules.Calls;

namespace SimGraph.Regression.Databases;

// Triggers, views, routines and cascades are all definitions: SQL that runs when a name is written or called. So one reader follows them
// all. It misses SQL that a routine builds from text. The rows that such SQL changes have no known writer, and so are never restored.

/// <summary>Finds the tables that some statements may write.</summary>
internal sealed class WriteReach(Catalog catalog)
{
    private readonly HashSet<(string Name, WriteKinds Kinds, bool IsCounted)> _visited = [];

    public List<TableWrite> Writes { get; } = [];

    /// <summary>Why the effects of the statements could not be undone, as a clause; null if they can.</summary>
    public string? Refusal { get; private set; }

    public static bool SelectsOtherDatabase(SqlStatement statement) => statement.Facts.Verb is "USE" or "ATTACH";

    public void Add(SqlStatement statement)
    {
        bool needsTable = statement.Facts is { Changes: true, Verb: not ("CALL" or "DO") };
        bool hasTable = Follow(statement, isDirect: needsTable);
        if (SelectsOtherDatabase(statement) || (needsTable && !hasTable))
        {
            Refusal ??= $"'{statement.Facts.Outline}' concerns no table of the connection's database";
        }
    }

    private static WriteKinds KindAt(SqlToken[] tokens, int index)
    {
        bool isClause = index > 0 && tokens[index - 1].Is("FOR", "ON", "AFTER", "BEFORE", "OF");
        bool isRowLock = index > 1 && tokens[index - 2].Is("NO") && tokens[index - 1].Is("KEY");
        bool isFunction = index + 1 < tokens.Length && tokens[index + 1].Is("(");
        return tokens[index] switch
        {
            _ when isClause || isRowLock || isFunction => WriteKinds.None,
            var word when word.Is("INSERT") => WriteKinds.Insert,
            var word when word.Is("UPDATE") => WriteKinds.Update,
            var word when word.Is("DELETE", "TRUNCATE") => WriteKinds.Delete,
            var word when word.Is("MERGE", "REPLACE") => WriteKinds.All,
            _ => WriteKinds.None,
        };
    }

    private static bool IsCalled(SqlToken[] tokens, int index) =>
        (index + 1 < tokens.Length && tokens[index + 1].Is("(")) || (index > 0 && tokens[index - 1].Is("CALL", "EXEC", "EXECUTE"));

    /// <summary>Returns whether it writes a known table or view.</summary>
    private bool Follow(SqlStatement statement, bool isDirect)
    {
        SqlToken[] tokens = SqlToken.Split(SqlToken.WithStandardQuotes(statement.Text));
        WriteKinds kinds = Enumerable.Range(0, tokens.Length).Aggregate(WriteKinds.None, (all, i) => all | KindAt(tokens, i));
        foreach (int index in Enumerable.Range(0, tokens.Length).Where(i => tokens[i].IsName))
        {
            string[] parts = tokens[index].Parts();
            bool isCalled = IsCalled(tokens, index);
            if ((isCalled || kinds != WriteKinds.None) && parts is [var database, _, ..] && catalog.OtherDatabases.Contains(database))
            {
                Refusal ??= $"a statement may write to another database, as it names {string.Join('.', parts)}";
            }

            Array.ForEach(isCalled ? catalog.Resolve(parts) : [], routine => Visit(routine, WriteKinds.None, isCounted: false));
        }

        if (kinds == WriteKinds.None)
        {
            return false;
        }

        // The target may be an alias, as in DELETE p FROM products p. Then it is one of the tables that the statement mentions.
        string[] written = [.. statement.Facts.Names.Where(static name => (name.Use & SqlUse.Written) != SqlUse.None)
            .SelectMany(name => catalog.Resolve(name.FullName.Split('.')))];
        string[] targets = written is not [] ? written
            : [.. tokens.Where(static token => token.IsName).SelectMany(token => catalog.Resolve(token.Parts()))];

        // The server reports only the rows of the outermost write, as in WITH moved AS (DELETE ...) INSERT ...
        bool hasInnerWrite = Enumerable.Range(1, tokens.Length - 1).Any(i => tokens[i - 1].Is("(") && KindAt(tokens, i) != WriteKinds.None);
        bool isCounted = isDirect && !hasInnerWrite && !Array.Exists(tokens, static token => token.Is("TRUNCATE", "REPLACE"));
        Array.ForEach(targets, target => Visit(target, kinds, isCounted));
        return targets is not [];
    }

    /// <param name="name">A result of <see cref="Catalog.Resolve"/>.</param>
    /// <param name="kinds">None if the name is called.</param>
    /// <param name="isCounted">See <see cref="TableWrite.IsCounted"/>.</param>
    private void Visit(string name, WriteKinds kinds, bool isCounted)
    {
        if (!_visited.Add((name, kinds, isCounted)))
        {
            return;
        }

        if (kinds != WriteKinds.None)
        {
            Writes.AddRange(catalog.TablesOf(name).Select(table => new TableWrite(table, kinds, isCounted)));
            Refusal ??= catalog.RefusalOf(name);
        }

        foreach ((WriteKinds events, string sql) in catalog.Definitions[name])
        {
            bool runs = kinds == WriteKinds.None ? events == WriteKinds.None : (events & kinds) != WriteKinds.None;
            Array.ForEach(runs ? SqlStatement.AllIn(sql) : [], statement => Follow(statement, isDirect: false));
        }
    }
}
