using System.CommandLine;
using SimGraph.Properties.Consensus.Search.Closure;

namespace SimGraph.Soak.Commands.States;

/// <summary>The options of <c>simgraph states</c> that choose the closure search.</summary>
/// <param name="nodes">The size of the cluster.</param>
/// <param name="reads">The number of reads.</param>
/// <param name="foreign">The options that only the other searches have.</param>
internal sealed class ClosureArguments(Option<int> nodes, Option<int> reads, Option<int>[] foreign)
{
    private readonly Option<int?> _terms = Bound("--terms", "With --entries: the highest term.");
    private readonly Option<int?> _entries = Bound("--entries", "With --terms: the longest log, with the first entry of each leader.");
    private readonly Option<bool> _snapshots = new("--snapshots") { Description = "With --terms: nodes also compact their logs." };
    private readonly Option<bool> _singleInputs = new("--single-inputs")
    {
        Description = "With --terms: a node writes after each input, and sends only then. Covers less, but is several times as fast.",
    };

    public void AddTo(Command command) => Array.ForEach<Option>([_terms, _entries, _snapshots, _singleInputs], command.Add);

    /// <summary>Returns null if the command asks for another search.</summary>
    /// <exception cref="UsageException">The options do not fit together.</exception>
    public ClosureBounds? BoundsOf(ParseResult parsed)
    {
        (int? terms, int? entries) = (parsed.GetValue(_terms), parsed.GetValue(_entries));
        if (terms is null && entries is null)
        {
            return Array.Find([_snapshots, _singleInputs], flag => parsed.GetValue(flag)) is { } given
                ? throw new UsageException($"{given.Name}: needs --terms and --entries")
                : null;
        }

        if (terms is null || entries is null)
        {
            throw new UsageException("--terms and --entries: give both, such as --terms 3 --entries 2");
        }

        if (Array.Find(foreign, option => parsed.GetResult(option) is { Implicit: false }) is { } other)
        {
            throw new UsageException($"{other.Name}: cannot be combined with --terms");
        }

        if (parsed.GetValue(nodes) != ClosureBounds.Nodes || parsed.GetValue(reads) > ClosureBounds.Reads)
        {
            throw new UsageException("--terms: searches three nodes, and at most two reads");
        }

        return new ClosureBounds(terms.Value, entries.Value)
        {
            HasReads = parsed.GetValue(reads) > 0,
            HasSingleInputs = parsed.GetValue(_singleInputs),
            HasSnapshots = parsed.GetValue(_snapshots),
        };
    }

    private static Option<int?> Bound(string name, string description) => new(name)
    {
        Description = description,
        HelpName = "N",
        CustomParser = result => Parsing.Number<int>(result, name, 1, 9),
    };
}
