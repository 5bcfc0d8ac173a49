using SimGraph.Rules.Coverage;

namespace SimGraph.Rules.Rows;

/// <summary>Bounds the memory for rows. Values are never shortened, so whatever exceeds a bound is a gap.</summary>
internal sealed class RowBudget(RowGaps gaps)
{
    /// <summary>The limit of a table whose mark is a copy.</summary>
    public const int CopiedRowsMax = 20_000;

    public const int AnswerBytesMax = 128 << 20;

    private const int ChangesMax = 5000;
    private const int RequestMebibytesMax = 4, RunMebibytesMax = 64;
    private const string Remedy = "Let the test use less data.";

    private long _total;

    /// <exception cref="DatabaseException">The answer to one query is too large.</exception>
    public static void CheckAnswer(long bytes)
    {
        if (bytes > AnswerBytesMax)
        {
            throw new DatabaseException($"they have more than {AnswerBytesMax >> 20} MiB") { Remedy = Remedy };
        }
    }

    /// <summary>Returns whether the changes of one execution may be kept until the end of the run.</summary>
    public bool TryKeep(List<RowChange> changes)
    {
        long size = changes.Sum(SizeOf);
        if (changes.Count > ChangesMax || size > RequestMebibytesMax << 20)
        {
            return Refuse($"Requests that change more than {ChangesMax} rows or {RequestMebibytesMax} MiB are not compared.");
        }

        if (_total + size > RunMebibytesMax << 20)
        {
            return Refuse($"Some trials are not compared, because together they change more than {RunMebibytesMax} MiB.");
        }

        _total += size;
        return true;
    }

    private static long SizeOf(RowChange row) =>
        row.Key.Length + row.Columns.Sum(static column => (column.Old?.Length ?? 0L) + (column.New?.Length ?? 0L));

    private bool Refuse(string reason)
    {
        gaps.Add(GapKind.NotCompared, reason, Remedy);
        return false;
    }
}
