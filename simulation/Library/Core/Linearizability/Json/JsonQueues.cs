using System.Globalization;
using SimGraph.Simulation.Linearizability.Formats;
using SimGraph.Simulation.Linearizability.Queues;

namespace SimGraph.Simulation.Linearizability.Json;

/// <summary>Interprets a history in JSON as one of FIFO queues. The check needs no search, so it always has a verdict.</summary>
internal static class JsonQueues
{
    private const int OperationsShown = 16;

    public static IReadOnlyList<JsonFunction> Functions { get; } =
        [new("enqueue", JsonShape.NotNull, Result: null), new("dequeue", Argument: null, JsonShape.Any)];

    /// <exception cref="HistoryFormatException">A value is enqueued twice.</exception>
    public static JudgedHistory Judge(JsonHistory history)
    {
        (string? Key, QueueCheck Check)[] queues =
            [.. history.Operations.GroupBy(static one => one.Action.Key).Select(static queue => (queue.Key, CheckOf(queue)))];
        var report = new HistoryReport(Verdict.Linearizable, history.Operations.Count, queues.Length, 0, Explanation: null, Picture: null);
        foreach ((string? key, QueueCheck check) in queues)
        {
            if (check.FindConflict() is { } conflict)
            {
                ConflictCore core = CoreOf(key, conflict);
                string text = Describe(core) + history.Legend(conflict.Operations.Select(static one => one.Client));
                return new JudgedHistory(report with { Verdict = Verdict.NotLinearizable }, (_, _) => (text, core, null));
            }
        }

        return new JudgedHistory(report);
    }

    private static QueueCheck CheckOf(IEnumerable<Operation<JsonCall>> operations) => new([.. operations.Select(static one => one.With(
        one.Action.Function == "enqueue" ? new QueueAction(IsEnqueue: true, one.Action.Argument.Text)
            : new QueueAction(IsEnqueue: false, one.Action.Result.IsNull ? null : one.Action.Result.Text)))]);

    // The last answer completes the contradiction.
    private static ConflictCore CoreOf(string? key, QueueConflict conflict) => new(
        [.. conflict.Operations.Distinct().OrderBy(static one => one.CalledAt).Select(static one => one.With(ActionOf(one)))],
        conflict.Operations.MaxBy(static one => one.IsPending ? 0 : one.ReturnedAt)!.CalledAt,
        $"{(key is null ? "the queue" : $"queue {key}")}: {conflict.Problem}");

    private static string ActionOf(Operation<QueueAction> operation) => operation.Action.IsEnqueue
        ? $"enqueue {operation.Action.Value}{(operation.IsPending ? ": unknown" : string.Empty)}"
        : $"dequeue: {(operation.IsPending ? "unknown" : operation.Action.Value ?? "empty")}";

    private static string Describe(ConflictCore core)
    {
        int skipped = core.Operations.Count - OperationsShown;
        return string.Join(
            '\n',
            [
                core.Explanation,
                "The conflicting operations (lines from call to answer):",
                .. core.Operations.Take(OperationsShown).Select(Describe),
                .. skipped > 0 ? [string.Create(CultureInfo.InvariantCulture, $"    and {skipped} more")] : Array.Empty<string>(),
            ]);
    }

    private static string Describe(Operation<string> operation)
    {
        string end = operation.IsPending ? "..." : operation.ReturnedAt.ToString(CultureInfo.InvariantCulture);
        return string.Create(
            CultureInfo.InvariantCulture, $"    {operation.CalledAt,6} - {end,-6} client {operation.Client,-3} {operation.Action}");
    }
}
