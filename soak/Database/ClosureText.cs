using SimGraph.Properties.Consensus.Search.Closure;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.Database;

/// <summary>Says what a closure search has covered, and what it has not.</summary>
internal static class ClosureText
{
    public static string SizeOf(ClosureResult result) =>
        $"{Quantity.Count(result.Histories)} histories, {Quantity.Count(result.NodeStates)} states of nodes";

    /// <summary>Describes a search that has no script to show.</summary>
    public static IEnumerable<string> Lines(ClosureBounds bounds, ClosureResult result)
    {
        const string Subject = "consensus, 3 nodes";
        string terms = bounds.Terms == 1 ? "1 term" : $"{bounds.Terms} terms";
        string entries = bounds.Entries == 1 ? "1 entry" : $"{bounds.Entries} entries";
        if (result.Alarm is not null)
        {
            return
            [
                $"{Subject}: unconfirmed alarm within {terms} and {entries}, after {SizeOf(result)}.",
                $"  {result.Alarm.Split('\n')[0]}",
                "  No execution was found that raises it. It may be a defect, or combine states that no single execution has.",
            ];
        }

        if (!result.IsComplete)
        {
            return [$"{Subject}: no alarm in {SizeOf(result)}, but the search of {terms} and {entries} is unfinished."];
        }

        const string Turns = "    several inputs for one Ready, messages that leave before the flush, a crash in between,";
        return
        [
            $"{Subject}: every execution with at most {terms} and {entries} is safe.",
            $"  Searched: {SizeOf(result)}. The entry with which a leader begins its term counts as one,",
            "    so a leader that inherits a write needs --entries 3.",
            "  Covered: any losses, copies and reorderings, reports of unreachable followers,",
            .. bounds.HasSingleInputs ? [] : (string[])[Turns],
            "    any timeouts and crashes"
                + (bounds.HasReads ? "; two reads of each leader" : string.Empty)
                + (bounds.HasSnapshots ? "; snapshots." : "."),
            "  Not covered: "
                + (bounds.HasReads ? "a third read, " : "reads (add --reads 2), ")
                + (bounds.HasSnapshots ? "snapshots that keep applied entries," : "snapshots (add --snapshots),"),
            .. bounds.HasSingleInputs ? (string[])[Turns] : [],
            "    leases, changes of the membership, transfers of leadership, lost disks, damaged logs, torn writes, full logs,",
            "    appends of several entries, cluster UIDs and identities of data folders, and liveness. Nor are inputs between a",
            "    timeout and its Ready, or while a node writes; the real loop takes no messages or requests then.",
            "  Assumed: the nodes are interchangeable, and states with the same 64-bit hash behave alike. The hash leaves out counts of",
            "    ticks, payloads, lists of members, the cache of the last append, finished read rounds, and what a former candidate or",
            "    leader has kept, if its next election would reset that.",
            "  Also assumed: the core neither reads nor changes the messages that wait for its next Ready.",
        ];
    }
}
