using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Reports;

/// <summary>What a search has found in a test, a request or a scenario. Reports, result files, baselines and soak state show it.</summary>
/// <param name="Violation">The failed check.</param>
/// <param name="Rank">How much it matters.</param>
internal sealed record Finding(Violation Violation, FindingRank Rank)
{
    /// <summary>The suite of scenarios, where tests have the name of their assembly.</summary>
    public const string Simulation = "simulation";

    /// <summary>The subject of a finding that several tests can show, so that filters and chance decide which of them does.</summary>
    public const string AnySubject = "-";

    public string Suite { get; init; } = Simulation;

    /// <summary>The name of the test or the scenario.</summary>
    public string Subject { get; init; } = AnySubject;

    /// <summary>The stable name of the rule or the check that has failed.</summary>
    public string Rule { get; init; } = Violation.Name;

    /// <summary>Further rules that have failed with the same signature.</summary>
    public IReadOnlyList<string> OtherRules { get; init; } = [];

    /// <summary>The names of the reasons for which a finding about a request is only a warning.</summary>
    public IReadOnlyList<string> Doubts { get; init; } = [];

    /// <summary>Null unless it is an error of tests or requests. It remains if a result file lists that error as a warning.</summary>
    public ErrorBasis? Basis { get; init; }

    /// <summary>A finding of the same cause in whose place it is shown. A baseline may list either.</summary>
    public Finding? Displaced { get; init; }

    /// <summary>Sorts witnessed errors first, then those with an assumption, and then warnings.</summary>
    public (FindingRank, bool, bool) Order => (Rank, Basis is null, Basis is { IsWitnessed: false });

    /// <summary>Each identifies it within its subject, across runs and edits. A baseline gets the first, and accepts any.</summary>
    public IReadOnlyList<string> Signatures { get; init; } = SignaturesOf(Violation);

    /// <summary>The routes that have shown it, if it is about a request.</summary>
    public IReadOnlyList<string> Routes { get; init; } = [];

    public string Heading { get; init; } = HeadingOf(Violation, Rank);

    /// <summary>Its lines in the user's code, the most relevant first. They may be computed when they are read.</summary>
    public IEnumerable<SourceLocation> Locations { get; init; } = [];

    /// <summary>What has failed, and what has led to it. The lines may be computed when they are read.</summary>
    public IEnumerable<string> Story { get; init; } = [];

    /// <summary>The command that repeats it; empty if there is none.</summary>
    public string Command { get; init; } = string.Empty;

    /// <summary>Named lines that follow the command, such as the path of the page.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Notes { get; init; } = [];

    /// <summary>Its name in result files and in the state of soak sessions.</summary>
    public string Name => ViolationSignature.Of(Violation);

    /// <summary>The word for a rank in all outputs.</summary>
    public static string LabelOf(FindingRank rank) => rank switch
    {
        FindingRank.Error => "error",
        FindingRank.Warning => "warning",
        _ => "note",
    };

    public static string HeadingOf(Violation violation, FindingRank rank = FindingRank.Error) =>
        $"{LabelOf(rank)}: {violation.Class.ToString().ToUpperInvariant()} {violation.Name}";

    /// <summary>The finding of a scenario, before its run is analyzed.</summary>
    public static Finding Of(Violation violation, string scenario) => new(violation, FindingRank.Error) { Subject = scenario };

    public static Finding Of(RaceWarning race)
    {
        var violation = new Violation(ViolationClass.Safety, "DataRace", string.Join('\n', race.Lines()));
        return new Finding(violation, FindingRank.Warning) { Signatures = [$"{violation.Name} {race.Subject}"] };
    }

    // A line without the name of a leak accepts every leak of its subject.
    private static string[] SignaturesOf(Violation violation) => $"{violation.Class} {ViolationSignature.Of(violation)}" is var general
        && violation.Leak is { } leak ? [$"{general} of {leak}", general] : [general];

    /// <summary>The whole report. The first line is the heading.</summary>
    public IReadOnlyList<string> Lines()
    {
        IEnumerable<string> named = Notes.Prepend(new("reproduce", Command))
            .Where(static line => line.Value.Length > 0)
            .Select(static line => $"{line.Key,-10} {line.Value}");
        return [OneLine(Heading), .. Story.Concat(named.Select(OneLine)).Select(static line => $"  {line}")];
    }

    public override string ToString() => string.Join('\n', Lines());

    private static string OneLine(string text) => SafeText.Printable(text).Replace('\n', '\uFFFD');
}
