// Written by `run --summary FILE`, so that other programs need not parse the text output. Null values are omitted, and readers ignore
// unknown members.

using System.Text.Json;
using SimGraph.Hosting.Model.Coverage;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.Results;

/// <summary>A campaign as JSON.</summary>
internal sealed record RunSummary
{
    public const string Option = "--summary";

    /// <summary>Empty if no campaign has ended.</summary>
    public required string Scenario { get; init; }

    public required string Profile { get; init; }

    public required ulong FromSeed { get; init; }

    public required int Jobs { get; init; }

    public required long Runs { get; init; }

    /// <summary>Runs that repeated a seed with additional faults. They are not part of <see cref="Runs"/>.</summary>
    public long Sweeps { get; init; }

    /// <summary>The hash of all events of all runs, in hexadecimal. Equal for the same seeds and build.</summary>
    public string? Hash { get; init; }

    public required long RunsTwice { get; init; }

    public required long Steps { get; init; }

    public required double VirtualSeconds { get; init; }

    public required double WallSeconds { get; init; }

    public required double CpuSeconds { get; init; }

    public required bool Interrupted { get; init; }

    /// <summary>The seeds whose runs an interrupt has left without a verdict; null if there are none.</summary>
    public IReadOnlyList<ulong>? UnfinishedSeeds { get; init; }

    public required int ExitCode { get; init; }

    /// <summary>Why the campaign is inconclusive, or why the command did not finish.</summary>
    public string? Shortcoming { get; init; }

    public required IReadOnlyList<string> RequiredProbesMissed { get; init; }

    /// <summary>Ordered by first seed.</summary>
    public required IReadOnlyList<RunSummaryViolation> Violations { get; init; }

    /// <summary>The fields and objects of the warnings about data races; null if there are none.</summary>
    public IReadOnlyList<string>? Races { get; init; }

    /// <summary>What the runs of hosted programs have not checked; null if there is no such gap.</summary>
    public IReadOnlyList<string>? Gaps { get; init; }

    /// <summary>Every scenario of a mix; null for a single scenario. The other members repeat the one that decides the exit code.</summary>
    public IReadOnlyList<RunSummary>? Scenarios { get; init; }

    public static RunSummary Of(MixReport mix, ExplorerOptions options) =>
        Of(mix.Decisive, options) with { Scenarios = mix.Parts.Count == 1 ? null : [.. mix.Reports.Select(report => Of(report, options))] };

    public static RunSummary Of(CampaignReport report, ExplorerOptions options) => new()
    {
        Scenario = report.Scenario,
        Profile = report.Profile,
        FromSeed = report.FromSeed,
        Jobs = options.Jobs,
        Runs = report.Runs,
        Sweeps = report.Sweeps,
        Hash = $"{report.Hash:x16}",
        RunsTwice = report.RunsTwice,
        Steps = report.Steps + report.RepeatedSteps,
        VirtualSeconds = report.VirtualTime.TotalSeconds,
        WallSeconds = report.WallTime.TotalSeconds,
        CpuSeconds = report.CpuTime.TotalSeconds,
        Interrupted = report.Interrupted,
        UnfinishedSeeds = report.UnfinishedSeeds is [] ? null : report.UnfinishedSeeds,
        ExitCode = report.ExitCode,
        Shortcoming = report.Shortcoming,
        RequiredProbesMissed = report.RequiredProbesMissed,
        Violations = [.. report.Violations.Select(RunSummaryViolation.Of)],
        Races = report.Races.Count == 0 ? null : [.. report.Races.Select(static seen => seen.Race.Subject).Distinct()],
        Gaps = RunGaps.Sentences(report.Counters) is [_, ..] gaps ? gaps : null,
    };

    public static ResultFile FileAt(string option, string path) => new(option, path, new RunSummary
    {
        Scenario = string.Empty,
        Profile = string.Empty,
        FromSeed = 0,
        Jobs = 0,
        Runs = 0,
        RunsTwice = 0,
        Steps = 0,
        VirtualSeconds = 0,
        WallSeconds = 0,
        CpuSeconds = 0,
        Interrupted = false,
        ExitCode = ExitCodes.Harness,
        RequiredProbesMissed = [],
        Violations = [],
    }.ToJson);

    public string ToJson(CommandFailure? failure)
    {
        RunSummary summary = failure is null ? this : this with
        {
            ExitCode = failure.ExitCode,
            Interrupted = Interrupted || failure.ExitCode == ExitCodes.Interrupted,
            Shortcoming = SafeText.Of(failure.Reason),
        };
        return JsonSerializer.Serialize(summary, SoakJson.Default.RunSummary);
    }

    /// <summary>Returns null if the file is missing or malformed, or if the command has ended before its campaign.</summary>
    public static RunSummary? TryRead(string path)
    {
        try
        {
            RunSummary? summary = JsonSerializer.Deserialize(File.ReadAllText(path), SoakJson.Default.RunSummary);
            return summary is { Scenario.Length: > 0 } ? summary : null;
        }
        catch (Exception exception) when (exception is IOException or JsonException)
        {
            return null;
        }
    }
}
