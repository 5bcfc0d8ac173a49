using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Rows;

/// <summary>A committed change of one row.</summary>
/// <param name="Table">The name of its table.</param>
/// <param name="Key">The text of its primary key; empty if the table has none.</param>
internal sealed record RowChange(string Table, string Key)
{
    /// <summary>The names of the columns of the key.</summary>
    public string KeyName { get; init; } = string.Empty;

    public RowChangeKind Kind { get; init; }

    /// <summary>All columns of an inserted or deleted row, and the changed ones of an updated row.</summary>
    public IReadOnlyList<ColumnChange> Columns { get; init; } = [];

    /// <summary>The other columns of an updated row, except those with long values. They show by what a query may have found it.</summary>
    public IReadOnlyList<ColumnChange> Unchanged { get; init; } = [];

    /// <summary>Null unless it belongs to a key of Redis, whose <see cref="KeyPattern"/> is its table.</summary>
    public KeyLife? Life { get; init; }

    /// <summary>Whether a foreign key refers to the table.</summary>
    public bool IsReferenced { get; init; }

    /// <summary>What the whole row says about secrets, with its unchanged columns. Only the output may use it.</summary>
    public SecretScope Secrecy { get; init; }

    /// <summary>A key of Redis often has the name of the table that it caches, so the kind of server must match too.</summary>
    public bool IsReadBy(ObservedCall call) =>
        (Life is not null) == (call.Protocol.Role == ServerRole.Cache) && TableNames.IsRead(Table, call);

    public bool IsOfSameRow(RowChange other) => (Table, Key) == (other.Table, other.Key);
}
