using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Storage;

/// <summary>Completes the message of a violation with the broken rule and the circumstances. The plan goes into the details.</summary>
internal static class StorageMessage
{
    private const int OperationsLengthMax = 240;

    /// <param name="violation">The violation of one world.</param>
    /// <param name="context">The circumstances in one line, and then plans, each as <c>options: operations</c>.</param>
    public static Violation Of(Violation violation, string context)
    {
        string[] lines = context.Split('\n');
        string operations = lines is [_, var plan, ..] && plan.Split(": ", 2) is [_, { Length: > 0 and <= OperationsLengthMax } listed]
            ? $"The workload: {listed}" : string.Empty;
        return violation.With(SectionKind.Note, lines[0].Split("; survivor")[0]).With(SectionKind.Note, operations)
            .WithRule(RuleOf(violation.Name)).With(SectionKind.Details, lines);
    }

    private static string? RuleOf(string name) => name.Split('.')[^1] switch
    {
        "acknowledged-lost" or "durable-lost" =>
            "data counts as durable only after its file and the file's folder are flushed, and a recovery keeps all of it.",
        "refused-to-open" =>
            "data is flushed before it is acknowledged or another file depends on it, and a recovery drops an incomplete write.",
        "impossible-content" => "a recovery returns what was written, in order: nothing damaged, half applied or removed earlier.",
        "accepts-after-failure" => "after a failed write or flush, the file's content is unknown, so nothing more is acknowledged.",
        _ => null,
    };
}
