using System.Collections.Immutable;
using Microsoft.EntityFrameworkCore;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Regression.Calls;

namespace SimGraph.Regression.Executions;

/// <summary>The lock of all actors of a search, and what only several of them can show.</summary>
internal sealed class ActorGroup
{
    private readonly Dictionary<DbContextId, Actor> _contexts = [];
    private readonly object _lock = new();

    /// <summary>Whether calls get their source lines, which is slow.</summary>
    public bool WalksStacks { get; set; }

    /// <summary>Whether the search is over. A task of a copy that is still running then counts as a worker.</summary>
    public bool HasEnded { get; set; }

    /// <summary>The names of the writes that have outlasted a response, because the handler does not await them.</summary>
    public ImmutableHashSet<string> UnawaitedWrites { get; private set; } = [];

    /// <summary>Whether two actors have used one context of EF Core.</summary>
    public bool SharesContext { get; private set; }

    /// <summary>The most ticks that an undisturbed actor has spent waiting for something other than the database.</summary>
    public int UsualIdleTicks { get; set; }

    /// <summary>Call it within <see cref="Change"/>.</summary>
    public void NoteContext(DatabaseCall call, Actor actor) =>
        SharesContext |= call.Context is { ContextId: var id } && !_contexts.TryAdd(id, actor) && _contexts[id] != actor;

    /// <summary>Call it within <see cref="Change"/>.</summary>
    public void NoteUnawaited(IEnumerable<ActorCall> calls) => UnawaitedWrites =
        UnawaitedWrites.Union(from call in calls where TableNames.WritesTable(call.Observed) select call.Observed.Name);

    public T Read<T>(Func<T> read)
    {
        lock (_lock)
        {
            return read();
        }
    }

    public void Change(Action change)
    {
        lock (_lock)
        {
            change();
            Monitor.PulseAll(_lock);
        }
    }

    /// <summary>Returns false if the time ends first.</summary>
    public bool WaitUntil(Func<bool> condition, int milliseconds)
    {
        long end = Environment.TickCount64 + milliseconds;
        lock (_lock)
        {
            while (!condition())
            {
                long left = end - Environment.TickCount64;
                if (left <= 0)
                {
                    return false;
                }

                Monitor.Wait(_lock, (int)left);
            }

            return true;
        }
    }
}
