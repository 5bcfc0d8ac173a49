using SimGraph.Regression.Databases;

namespace SimGraph.Regression.Ownership;

/// <summary>The changes that one call can account for.</summary>
internal sealed class WriteClaim(List<TableWrite> writes)
{
    private const long Unlimited = int.MaxValue;

    /// <summary>The number of rows that the server has reported; null if it has reported none.</summary>
    public int? Rows { get; set; }

    /// <summary>Returns a table with more changes than the calls can have made; null if they account for all.</summary>
    public static Table? FindExcess(List<Snapshot.Difference> differences, List<WriteClaim> claims, Dialect dialect)
    {
        long remaining = claims.Sum(static claim => claim.Rows ?? Unlimited);
        HashSet<object> transactions = [];
        foreach (IGrouping<string, Snapshot.Difference> parts in differences.GroupBy(static one => one.Table.Layout.Sql))
        {
            // An update adds one version of a row, and removes another.
            (int added, int removed) = (parts.Sum(static one => one.Surplus.Count), parts.Sum(static one => one.Missing.Count));
            (long inserts, long updates, long deletes) = (Sum(WriteKinds.Insert), Sum(WriteKinds.Update), Sum(WriteKinds.Delete));
            bool fitsTable = added <= inserts + Math.Min(updates, removed) && removed <= deletes + Math.Min(updates, added);
            remaining -= claims.TrueForAll(claim => claim.Counts(parts.Key)) ? Math.Max(added, removed) : 0;
            transactions.UnionWith(parts.SelectMany(static one => one.Surplus).Select(dialect.WriterOf).OfType<object>());
            if (!fitsTable || remaining < 0 || transactions.Count > claims.Count)
            {
                return parts.First().Table;
            }

            long Sum(WriteKinds kind) => claims.Sum(claim => claim.LimitOf(parts.Key, kind));
        }

        return null;
    }

    /// <summary>Whether <see cref="Rows"/> includes all that it writes to a table.</summary>
    public bool Counts(string table) =>
        writes.TrueForAll(write => write.Table.Layout.Sql != table || (write.IsCounted && Rows is not null));

    private long LimitOf(string table, WriteKinds kind) => writes
        .Where(write => write.Table.Layout.Sql == table && write.Kinds.HasFlag(kind))
        .Select(write => write.IsCounted ? Rows ?? Unlimited : Unlimited).DefaultIfEmpty().Max();
}
