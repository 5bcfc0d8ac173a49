namespace SimGraph.Simulation.Stops.Components;

/// <summary>A method of a <see cref="Lifecycle"/>.</summary>
/// <param name="Name">Its name in reports.</param>
/// <param name="CallAsync">Calls it on an object.</param>
/// <param name="CanWait">False for a synchronous method, which can only signal other work.</param>
internal sealed record LifecycleStep(string Name, Func<object, CancellationToken, Task> CallAsync, bool CanWait)
{
    public bool HasToken { get; init; }
}
