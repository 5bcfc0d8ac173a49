using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Storage;

/// <summary>Completes the message of a violation with the broken rule and the circumstances. The plan goes into the details.</summary>
/// <param name="When">The circumstances of the world, in one line.</param>
/// <param name="Workload">Its workload.</param>
/// <param name="Survivor">What a crash has left of the disk, if the world recovers from one.</param>
internal sealed record StorageMessage(string When, IStorageWorkload Workload, Survivor? Survivor = null)
{
    private const int OperationsLengthMax = 240;

    /// <summary>The lines of the details that describe the plan.</summary>
    public IReadOnlyList<string> Plans { get; init; } = [Workload.Describe()];

    public Violation Complete(Violation violation) => violation.With(SectionKind.Note, When)
        .With(SectionKind.Note, Workload.Operations is { Length: > 0 and <= OperationsLengthMax } few ? [$"The workload: {few}"] : [])
        .WithRule(RuleOf(violation.Name))
        .With(SectionKind.Details, Plans.Prepend(Survivor is null ? When : $"{When}; survivor: {Survivor.Pattern}"));

    private static string? RuleOf(string name) => name.Split('.')[^1] switch
    {
        "acknowledged-lost" or "durable-lost" =>
            "data counts as durable only after its file and the file's folder are flushed, and a recovery keeps all of it.",
        "refused-to-open" =>
            "data is flushed before it is acknowledged or another file depends on it, and a recovery drops an incomplete write.",
        "impossible-content" => "a recovery returns what was written, in order: nothing damaged, half applied or removed earlier.",
        "wrong-scan" => "a read shows the newest write of each key, and no deleted key, whatever flushes and compactions have done.",
        "accepts-after-failure" => "after a failed write or flush, the file's content is unknown, so nothing more is acknowledged.",
        _ => null,
    };
}
