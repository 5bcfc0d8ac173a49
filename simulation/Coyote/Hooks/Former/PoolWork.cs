// Traces without a seed have the steps of Coyote's own models of tasks and locks, and of the replacements in this folder. Only their
// replays run this code (simulation/CoyoteRewriter/FormerCalls.cs). A change here that adds or removes a step makes such traces invalid.

using Microsoft.Coyote.Rewriting;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Coyote.Hooks.Former;

/// <summary>Catches the work that .NET puts into the thread's local queue of the pool, and turns it into operations.</summary>
[SkipRewriting("It is a part of the scheduler.")]
internal static class PoolWork
{
    [ThreadStatic]
    private static LocalPoolQueue? _queue;

    internal static void BeginOperation()
    {
        _queue ??= LocalPoolQueue.Install();
        while (_queue?.Take() is not null)
        {
            // An earlier schedule has left it.
        }
    }

    internal static void StartCaught(object runtime)
    {
        while (_queue?.Take() is { } item)
        {
            CoyoteInternals.StartOperation(runtime, () => LocalPoolQueue.Execute(item), isContinuation: false);
        }
    }
}
