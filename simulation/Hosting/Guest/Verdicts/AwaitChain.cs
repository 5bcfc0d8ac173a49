namespace SimGraph.Hosting.Guest.Verdicts;

/// <summary>Suspended async methods, each of which awaits the next.</summary>
/// <param name="Methods">Their state machines, outermost first.</param>
/// <param name="Awaited">The task, or the source of a value task, that the innermost method awaits; null if it is unknown.</param>
/// <param name="Since">When the innermost method last ran.</param>
/// <param name="BlocksThread">Whether a thread waits synchronously for the outermost method.</param>
internal sealed record AwaitChain(IReadOnlyList<object> Methods, object? Awaited, TimeSpan Since, bool BlocksThread)
{
    /// <summary>Returns the state machine of the method with this name, or null.</summary>
    public object? Find(string method) =>
        Methods.FirstOrDefault(machine => machine.GetType().Name.StartsWith($"<{method}>", StringComparison.Ordinal));
}
