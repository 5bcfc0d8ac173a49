using SimGraph.Runtime.Disk;
using SimGraph.Storage.Lsm.Tables;
using SimGraph.Storage.Lsm.Versions;

namespace SimGraph.Storage.Lsm.Tree;

/// <summary>Reads every table of a held version, and compares it with the manifest.</summary>
internal static class TreeVerifier
{
    public static async Task<LsmVerification> VerifyAsync(
        TreeCore core, OpenTables openTables, TreeVersion version, CancellationToken cancellationToken)
    {
        var problems = new List<string>();
        int tables = 0;
        long entries = 0;
        long bytes = 0;
        for (int level = 0; level < version.Levels.Length; level++)
        {
            if (version.DisorderOf(level) is { } disorder)
            {
                problems.Add(disorder);
            }

            foreach (LsmTable table in version.Levels[level])
            {
                tables++;
                entries += table.Summary.Entries;
                bytes += table.Summary.Length;
                if (await WhatIsWrongAsync(core, openTables, table, cancellationToken) is { } problem)
                {
                    problems.Add(problem);
                }
            }
        }

        return new LsmVerification(tables, entries, bytes, problems);
    }

    private static async Task<string?> WhatIsWrongAsync(
        TreeCore core, OpenTables openTables, LsmTable table, CancellationToken cancellationToken)
    {
        try
        {
            TableReader? reader = await openTables.LeaseAsync(table, cancellationToken);
            Runtime.Invariant.Check(reader is not null, "a version that is held keeps its tables");
            try
            {
                await reader.VerifyAsync(cancellationToken);
                return AreEqual(reader.Summary, table.Summary) ? null
                    : $"{openTables.PathOf(table.Number)}: its summary differs from the one in the manifest";
            }
            finally
            {
                table.Return();
            }
        }
        catch (LsmCorruptException exception)
        {
            // Only a verification compares the blocks with each other, so no read has reported such damage.
            core.ReportDamage(exception);
            return exception.Message;
        }
        catch (DiskException exception)
        {
            return exception.Message;
        }
    }

    private static bool AreEqual(TableSummary left, TableSummary right) =>
        left with { SmallestKey = default, LargestKey = default } == right with { SmallestKey = default, LargestKey = default }
        && left.SmallestKey.Span.SequenceEqual(right.SmallestKey.Span)
        && left.LargestKey.Span.SequenceEqual(right.LargestKey.Span);
}
