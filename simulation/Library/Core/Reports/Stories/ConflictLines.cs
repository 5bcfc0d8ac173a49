using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Describes the conflicting operations of a history, each at the time of its answer.</summary>
internal static class ConflictLines
{
    private const int OperationsMax = 6;

    /// <summary>Returns the latest operations, and the impossible one last.</summary>
    public static IEnumerable<StoryLine> Of(HistoryConflict? conflict) =>
        (conflict?.Operations ?? []).OrderBy(static operation => operation.IsImpossible).TakeLast(OperationsMax).Select(LineOf);

    private static StoryLine LineOf(ConflictingOperation operation) => operation.End is { } end
        ? new(operation.EndEvent, end, $"{(operation.IsImpossible ? "IMPOSSIBLE " : null)}{operation.Client}: {operation.Text} "
            + $"(called at {StoryText.Seconds(operation.Begin)})")
        : new(operation.BeginEvent, operation.Begin, $"{operation.Client}: {operation.Text} (outcome unknown)");
}
