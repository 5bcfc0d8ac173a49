using SimGraph.Hosting.Guest.Runtime.Threads;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts;

/// <summary>Suspended async methods, each of which awaits the next.</summary>
/// <param name="Methods">Outermost first.</param>
/// <param name="Awaited">The task, or the source of a value task, that the innermost method awaits; null if it is unknown.</param>
/// <param name="Since">When the innermost method last ran.</param>
/// <param name="BlocksThread">Whether a thread waits synchronously for the outermost method.</param>
internal sealed record AwaitChain(IReadOnlyList<AsyncFrame> Methods, object? Awaited, TimeSpan Since, bool BlocksThread)
{
    /// <summary>Returns the method with this name, or null.</summary>
    public AsyncFrame? Find(string method) =>
        Methods.FirstOrDefault(frame => frame.Name.EndsWith($".{method}", StringComparison.Ordinal));
}
