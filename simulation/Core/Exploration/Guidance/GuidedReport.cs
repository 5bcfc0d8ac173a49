namespace SimGraph.Simulation.Exploration.Guidance;

/// <summary>
/// The results of a guided campaign. For a fixed number of runs, everything except the timings is determined by the code.
/// </summary>
public sealed record GuidedReport
{
    /// <summary>The number of runs, including variants.</summary>
    public required long Runs { get; init; }

    /// <summary>The number of runs with fresh seeds.</summary>
    public required long FreshRuns { get; init; }

    /// <summary>Total steps of all runs.</summary>
    public required long Steps { get; init; }

    /// <summary>The number of pairs of places that any run covered.</summary>
    public required int Pairs { get; init; }

    /// <summary>The number of pairs that fresh runs covered.</summary>
    public required int FreshPairs { get; init; }

    /// <summary>The number of runs that were kept because they added coverage.</summary>
    public required int Kept { get; init; }

    /// <summary>Runs since the last new pair.</summary>
    public required long RunsSinceNew { get; init; }

    /// <summary>The Good-Turing estimate of the probability that another fresh run covers a new pair.</summary>
    public required double NewChance { get; init; }

    /// <summary>Chao's lower bound for the number of pairs that fresh runs can cover but have not yet.</summary>
    public required double UnseenLeast { get; init; }

    /// <summary>Whether the campaign ended because coverage stopped growing.</summary>
    public required bool IsFlat { get; init; }

    /// <summary>Violations by class and name, in order of their first runs.</summary>
    public required IReadOnlyList<GuidedFinding> Findings { get; init; }

    /// <summary>Real time that the campaign took.</summary>
    public required TimeSpan WallTime { get; init; }

    /// <summary>CPU time that the process used during the campaign.</summary>
    public required TimeSpan CpuTime { get; init; }

    /// <summary>True if the campaign was cancelled.</summary>
    public required bool Interrupted { get; init; }

    /// <summary>Combined hash of all runs, in order.</summary>
    public required ulong Hash { get; init; }

    /// <summary>See <see cref="CampaignReport.Shortcoming"/>.</summary>
    internal string? Shortcoming { get; init; }

    /// <summary>The exit code, as for <see cref="CampaignReport.ExitCode"/>.</summary>
    public int ExitCode => CommandExit.CodeOf(
        Findings.Select(static finding => finding.First.Class),
        Interrupted,
        isInconclusive: Runs == 0 || Shortcoming is not null);
}
