using SimGraph.Storage.Budgets;
using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>A notification to a subscriber: either one change or a range of missed changes.</summary>
public sealed record ChangeNotice
{
    private ChangeNotice(ulong first, ulong last, GraphCommand? command, GraphOutcome? outcome)
    {
        First = first;
        Last = last;
        Command = command;
        Outcome = outcome;
        Bytes = command is null ? 0 : MemorySize.Of(command);
    }

    /// <summary>The index of the log entry; for a missed range, the first index that may hold a change.</summary>
    public ulong First { get; }

    /// <summary>Equal to <see cref="First"/>; for a missed range, its last index.</summary>
    public ulong Last { get; }

    /// <summary>The applied command; null if changes were missed.</summary>
    public GraphCommand? Command { get; }

    /// <summary>The outcome of the command; null if changes were missed.</summary>
    public GraphOutcome? Outcome { get; }

    /// <summary>
    /// True if the changes from <see cref="First"/> to <see cref="Last"/> were not delivered. To catch up, read the graph at <see
    /// cref="Last"/> or later.
    /// </summary>
    public bool IsMissed => Command is null;

    /// <summary>The memory of the command and its outcome.</summary>
    internal long Bytes { get; }

    public override string ToString() => IsMissed ? $"missed {First} to {Last}" : $"{First}: {Command}";

    internal static ChangeNotice Of(ulong index, GraphCommand command, GraphOutcome outcome) => new(index, index, command, outcome);

    internal static ChangeNotice Missed(ulong first, ulong last) => new(first, last, null, null);
}
