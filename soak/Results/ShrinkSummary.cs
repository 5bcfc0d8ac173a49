using System.Text.Json;
using SimGraph.Hosting.Driver.Failures;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.Results;

/// <summary>The JSON that `shrink --summary FILE` writes for other programs.</summary>
internal sealed record ShrinkSummary
{
    // Every scenario counts its client operations under names with one of these suffixes.
    private static readonly string[] OperationEndings =
        [".writes", ".reads", ".forwards", ".submissions", ".subscriptions", ".operations-planned"];

    // A run of many independent worlds uses this counter to report how many faults led to its violation.
    private const string FaultsEnding = ".faults-to-violation";

    /// <summary>Client operations in the shrunk run.</summary>
    public required long Operations { get; init; }

    public required long Faults { get; init; }

    public required long Steps { get; init; }

    /// <summary>Runs that were tried.</summary>
    public required long Runs { get; init; }

    public required double WallSeconds { get; init; }

    /// <summary>Whether nothing smaller was left to try.</summary>
    public required bool IsFinished { get; init; }

    /// <summary>Why the command did not finish; null if it did.</summary>
    public string? Shortcoming { get; init; }

    public static ResultFile FileAt(string option, string path) => new(
        option, path, new ShrinkSummary { Operations = 0, Faults = 0, Steps = 0, Runs = 0, WallSeconds = 0, IsFinished = false }.ToJson);

    public static ShrinkSummary Of(ShrinkReport report) => new()
    {
        Operations = OperationsOf(report.Last),
        Faults = report.Smallest.Plan is HostedPlan plan ? RunFaults.Count(plan, report.Last.Result) : FaultsOf(report.Last),
        Steps = report.Last.Result.Steps,
        Runs = report.Candidates,
        WallSeconds = report.Elapsed.TotalSeconds,
        IsFinished = report.IsFinished,
    };

    public static long OperationsOf(ScenarioOutcome outcome) =>
        outcome.Result.Counters.Where(
            static counter => Array.Exists(OperationEndings, ending => counter.Key.EndsWith(ending, StringComparison.Ordinal)))
                .Sum(static counter => counter.Value);

    /// <summary>Faults that led to the violation of a run.</summary>
    public static long FaultsOf(ScenarioOutcome outcome) =>
        outcome.Result.Counters.FirstOrDefault(
            static counter => counter.Key.EndsWith(FaultsEnding, StringComparison.Ordinal)) is { Key: not null } reported
            ? reported.Value
            : outcome.Result.Faults.Values.Sum();

    public string ToJson(CommandFailure? failure) => JsonSerializer.Serialize(
        failure is null ? this : this with { IsFinished = false, Shortcoming = SafeText.Of(failure.Reason) },
        SoakJson.Default.ShrinkSummary);

    /// <summary>Returns null if the file is missing or invalid.</summary>
    public static ShrinkSummary? TryRead(string path)
    {
        try
        {
            return JsonSerializer.Deserialize(File.ReadAllText(path), SoakJson.Default.ShrinkSummary);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or JsonException)
        {
            return null;
        }
    }
}
