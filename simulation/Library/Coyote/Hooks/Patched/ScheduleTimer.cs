using SimGraph.Simulation.Kernel.Leaks;

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>A timer as the code under test knows it.</summary>
/// <param name="Timer">The object that a static field may keep.</param>
/// <param name="Callback">Its callback.</param>
/// <param name="State">The argument of that.</param>
/// <param name="Place">The line that has set it, or null.</param>
internal sealed record ScheduleTimer(object Timer, Delegate Callback, object? State, string? Place)
{
    internal bool BelongsToProcess { get; } = ScheduleThread.Current?.Schedule.Tasks.IsForProcess is true;

    /// <summary>Whether .NET has set it for itself.</summary>
    internal bool IsOfDotNet { get; init; }

    internal bool MayStay => BelongsToProcess || (IsOfDotNet ? !IdleTimers.CallsUser(State) : IdleTimers.IsAbandonedDelay(State));

    public override string ToString() => Place is null ? "a timer" : $"a timer, set at {Place}";
}
