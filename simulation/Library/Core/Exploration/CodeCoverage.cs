// A test that never reaches a situation cannot find its bug. Most bugs of distributed systems are in the code for failures, so a pass names
// that first: catch blocks of methods that have run, and methods of classes that have run whose names speak of a retry or a stop.

using System.Globalization;
using System.Text.RegularExpressions;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Exploration;

/// <summary>The methods and catch blocks of the code under test that the runs of a campaign have reached. Not thread-safe.</summary>
internal sealed partial class CodeCoverage
{
    private const int NamedMax = 4;

    // By the bridges of the assemblies. An assembly of which nothing has run is not what the test is about.
    private readonly Dictionary<Type, bool[]> _reached = [];

    [GeneratedRegex("Retr[yi]|Reconnect|Recover|Resume|Restart|Resubscribe|Fail|Timeout|Expir|Cancel|Abort|Stop|Shutdown|Close|Dispose")]
    private static partial Regex OfFailure { get; }

    public void Count(RunResult result)
    {
        foreach ((Type bridge, bool[] isReached) in result.Reached)
        {
            bool[] all = _reached.GetValueOrDefault(bridge, []);
            _reached[bridge] = all = all.Length < isReached.Length ? [.. all, .. new bool[isReached.Length - all.Length]] : all;
            for (int line = 0; line < isReached.Length; line++)
            {
                all[line] |= isReached[line];
            }
        }
    }

    /// <summary>Returns the sentences of a pass, and all that no run has reached, the most important first.</summary>
    /// <returns>Null if no code under test has run, as when it is all in the test assembly.</returns>
    public (string Summary, string[] Unreached)? Describe()
    {
        // Two builds of a program have the same code.
        Block[] all = [.. _reached.SelectMany(static one => Read(one.Key, one.Value).GroupBy(static block => (block.Class, block.Name))
                .SelectMany(static same => same.Index()))
            .OrderByDescending(static one => one.Item.IsReached).DistinctBy(static one => (one.Item.Class, one.Item.Name, one.Index))
            .Select(static one => one.Item)];
        HashSet<string> used = [.. all.Where(static one => one.IsReached).Select(static one => one.Class)];
        Block[] missed = [.. all.Where(static one => !one.IsReached && (!one.IsCatch || one.HasMethodRun))
            .OrderByDescending(one => used.Contains(one.Class)).ThenByDescending(static one => one.IsCatch || one.IsOfFailure)
            .ThenByDescending(static one => one.Size).ThenBy(static one => one.Name, StringComparer.Ordinal)];
        int methods = all.Count(static one => !one.IsCatch), ran = all.Count(static one => one is { IsCatch: false, IsReached: true });
        if (methods == 0)
        {
            return null;
        }

        // A catch block is much smaller than a method, so each kind gets its share.
        IEnumerable<string> named = missed.Where(static one => one.IsCatch).Take(NamedMax)
            .Concat(missed.Where(static one => !one.IsCatch).Take(NamedMax)).Select(static one => one.Name);
        string summary = FormattableString.Invariant($"{ran} of {methods} methods under test ran ({100 * ran / methods} %).");
        return (missed is [] ? summary : $"{summary} Not reached: {string.Join("; ", named)}.", [.. missed.Select(static one => one.Name)]);
    }

    // See CoveragePoints in the patcher.
    private static IEnumerable<Block> Read(Type bridge, bool[] isReached)
    {
        string table = (string)RuntimeMembers.Field(bridge, PatchedFiles.CodeTable).GetRawConstantValue()!;
        return table.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(static line => line.Split('\t')).Select((columns, line) =>
            new Block(columns[2], columns[3], columns[4], int.Parse(columns[1], CultureInfo.InvariantCulture))
            {
                IsReached = isReached.ElementAtOrDefault(line),
                HasMethodRun = isReached.ElementAtOrDefault(int.Parse(columns[0], CultureInfo.InvariantCulture)),
            });
    }

    private sealed record Block(string Class, string Place, string Caught, int Size)
    {
        public bool IsReached { get; init; }

        public bool HasMethodRun { get; init; }

        public bool IsCatch => Caught is not "";

        public bool IsOfFailure => OfFailure.IsMatch(Place.Split(' ')[0].Split('.')[^1]);

        public string Name => IsCatch ? $"catch ({Caught}) in {Place}" : Place;
    }
}
