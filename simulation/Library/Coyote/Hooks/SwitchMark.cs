namespace SimGraph.Coyote.Hooks;

/// <summary>A switch between the steps of a report.</summary>
/// <param name="Position">The number of entries that the <see cref="StepLog"/> had.</param>
/// <param name="Overtaken">The operation that would have run.</param>
/// <param name="Chosen">The operation that has run instead.</param>
/// <param name="IsPreemption">Whether the overtaken operation was running.</param>
internal sealed record SwitchMark(int Position, ulong Overtaken, ulong Chosen, bool IsPreemption)
{
    public override string ToString() =>
        IsPreemption ? $"--> task {Overtaken} is preempted, and task {Chosen} runs" : $"--> task {Chosen} runs before task {Overtaken}";
}
