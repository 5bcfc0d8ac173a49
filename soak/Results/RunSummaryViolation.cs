using System.Text.Json.Serialization;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.Results;

/// <summary>One kind of violation in a <see cref="RunSummary"/>.</summary>
internal sealed record RunSummaryViolation
{
    public required ViolationClass Class { get; init; }

    public required string Name { get; init; }

    public required string Message { get; init => field = SafeText.Of(value); }

    /// <summary>The smallest seed that shows the violation.</summary>
    public required ulong Seed { get; init; }

    public required long Runs { get; init; }

    public string? Artifact { get; init; }

    /// <summary>What distinguishes it from other failures of its check, such as the task, or the service and method.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Detail { get; init; }

    /// <summary>For a sweep: the value of <c>run --variant</c> that adds its faults to the seed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Sweep { get; init; }

    /// <summary>In a soak session, whose <see cref="Seed"/> is that of the simplest run: the size of that run.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RunSize? Size { get; init; }

    public string ToSignature() => ViolationSignature.Join(Name, Detail);

    public static RunSummaryViolation Of(Finding finding, ulong seed, long runs) => new()
    {
        Class = finding.Violation.Class,
        Name = finding.Violation.Name,
        Message = finding.Violation.Message,
        Detail = ViolationSignature.DetailOf(finding.Violation),
        Seed = seed,
        Runs = runs,
    };

    public static RunSummaryViolation Of(ViolationGroup group) => Of(new(group.First, FindingRank.Error), group.FirstSeed, group.Runs) with
    {
        Sweep = Variant.OfSweep(group.Case)?.ToString(),
        Artifact = group.ArtifactPath,
    };
}
