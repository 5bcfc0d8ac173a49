using System.Globalization;
using System.Text;

namespace SimGraph.Simulation.Linearizability.Explanations;

/// <summary>Formats an explanation as text that is short enough for a terminal.</summary>
internal static class ExplanationText
{
    private const int OperationsShown = 16;
    private const int OrderShown = 8;
    private const int OthersShown = 8;

    /// <param name="explanation">The explanation to format.</param>
    /// <param name="model">Describes actions and states.</param>
    /// <param name="unit">The unit of time, such as "line".</param>
    public static string Write<TState, TAction>(
        Explanation<TState, TAction> explanation, ISequentialModel<TState, TAction> model, string unit)
        where TState : IEquatable<TState>
        where TAction : IEquatable<TAction>
    {
        var text = new StringBuilder();
        Operation<TAction> broken = explanation.Break;
        string all = Count(explanation.Partition.Operations.Count, "operation");
        string before = Count(explanation.AnsweredBefore, "operation");
        text.Append(CultureInfo.InvariantCulture, $"{explanation.Partition.Name}: {all}; it breaks at {unit} {broken.ReturnedAt}: ")
            .Append(CultureInfo.InvariantCulture, $"client {broken.Client}, {model.Describe(broken.Action)}\n")
            .Append(CultureInfo.InvariantCulture, $"The {before} answered before it can be explained; this answer cannot.\n");
        WriteCore(text, explanation, model, unit);
        if (!explanation.IsSmallest)
        {
            text.Append("It may not be the smallest: the search for a smaller one was cut off by its limits.\n");
        }

        WriteAnytime(text, explanation, model);
        WriteOrder(text, explanation, model);
        return text.ToString().TrimEnd('\n');
    }

    /// <summary>Returns the core for a report or a page, which shows the operations beside the sentences.</summary>
    public static ConflictCore CoreOf<TState, TAction>(Explanation<TState, TAction> explanation, ISequentialModel<TState, TAction> model)
        where TState : IEquatable<TState>
        where TAction : IEquatable<TAction>
    {
        Operation<TAction> broken = explanation.Break;
        var text = new StringBuilder();
        text.Append(CultureInfo.InvariantCulture, $"No order of the operations on {explanation.Partition.Name} explains the answer to ")
            .Append(CultureInfo.InvariantCulture, $"client {broken.Client}: {model.Describe(broken.Action)}\n");
        WriteAnytime(text, explanation, model);
        WriteOrder(text, explanation, model);
        return new ConflictCore(
            [.. explanation.Core.Select(one => one.With(model.Describe(one.Action)))], broken.CalledAt, text.ToString().TrimEnd('\n'));
    }

    /// <summary>Describes the requests of the operations that cannot resolve the contradiction, grouping duplicates.</summary>
    public static IReadOnlyList<string> Asked<TState, TAction>(
        Explanation<TState, TAction> explanation, ISequentialModel<TState, TAction> model)
        where TState : IEquatable<TState>
        where TAction : IEquatable<TAction>
        =>
        [
            .. explanation.Anytime.GroupBy(operation => model.Describe(model.Forget(operation.Action)), StringComparer.Ordinal)
                .Select(
                    static group =>
                        group.Count() == 1 ? group.Key : string.Create(CultureInfo.InvariantCulture, $"{group.Key} ×{group.Count()}")),
        ];

    private static void WriteCore<TState, TAction>(
        StringBuilder text, Explanation<TState, TAction> explanation, ISequentialModel<TState, TAction> model, string unit)
        where TState : IEquatable<TState>
        where TAction : IEquatable<TAction>
    {
        IReadOnlyList<Operation<TAction>> core = explanation.Core;
        text.Append(
            CultureInfo.InvariantCulture,
            $"The smallest part found that breaks ({Count(core.Count, "operation")}, {unit}s from call to answer):\n");
        int skipped = Math.Max(0, core.Count - OperationsShown);
        if (skipped > 0)
        {
            text.Append(CultureInfo.InvariantCulture, $"    {skipped} earlier ones\n");
        }

        foreach (Operation<TAction> operation in core.Skip(skipped))
        {
            string mark = ReferenceEquals(operation, explanation.Break) ? "  ! " : "    ";
            string end = operation.IsPending ? "..." : operation.ReturnedAt.ToString(CultureInfo.InvariantCulture);
            text.Append(CultureInfo.InvariantCulture, $"{mark}{operation.CalledAt,6} - {end,-6} client {operation.Client,-3} "
                + $"{model.Describe(operation.Action)}{(operation.IsPending ? ": unknown" : string.Empty)}\n");
        }
    }

    private static void WriteAnytime<TState, TAction>(
        StringBuilder text, Explanation<TState, TAction> explanation, ISequentialModel<TState, TAction> model)
        where TState : IEquatable<TState>
        where TAction : IEquatable<TAction>
    {
        if (Asked(explanation, model) is { Count: > 0 } others)
        {
            text.Append(CultureInfo.InvariantCulture, $"This holds regardless of whether or when these took effect: "
                + $"{string.Join(", ", others.Take(OthersShown))}{More(others.Count, OthersShown)}\n");
        }
    }

    private static void WriteOrder<TState, TAction>(
        StringBuilder text, Explanation<TState, TAction> explanation, ISequentialModel<TState, TAction> model)
        where TState : IEquatable<TState>
        where TAction : IEquatable<TAction>
    {
        IReadOnlyList<Placed<TState, TAction>> order = explanation.CoreOrder;
        if (order.Count == 0)
        {
            return;
        }

        int skipped = Math.Max(0, order.Count - OrderShown);
        text.Append("One order of the others: ")
            .Append(skipped > 0 ? string.Create(CultureInfo.InvariantCulture, $"{skipped} before, ") : string.Empty)
            .AppendJoin(", ", order.Skip(skipped).Select(placed => model.Describe(placed.Operation.Action)))
            .Append(CultureInfo.InvariantCulture, $"; then the state is {model.DescribeState(order[^1].After)}\n");
    }

    private static string Count(int number, string what) =>
        string.Create(CultureInfo.InvariantCulture, $"{number:N0} {what}{(number == 1 ? string.Empty : "s")}");

    private static string More(int count, int shown) =>
        count > shown ? string.Create(CultureInfo.InvariantCulture, $" and {count - shown} more") : string.Empty;
}
