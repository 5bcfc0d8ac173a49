using Microsoft.EntityFrameworkCore;
using SimGraph.Regression.Calls;

namespace SimGraph.Regression.Executions;

/// <summary>The lock of all actors of a search, and what only several of them can show.</summary>
internal sealed class ActorGroup
{
    private const int PollMilliseconds = 10;

    private readonly Dictionary<DbContextId, RequestActor> _contexts = [];
    private readonly object _lock = new();

    /// <summary>Whether calls get their source lines, which is slow.</summary>
    public bool WalksStacks { get; set; }

    /// <summary>Whether the search is over. A task of a copy that is still running then counts as a worker.</summary>
    public bool HasEnded { get; set; }

    /// <summary>A call that has overlapped with another of its request, or a write that has overlapped with the response.</summary>
    public ActorCall? UnorderedCall { get; set; }

    /// <summary>Why a write of a copy could not have been undone. It ends the search.</summary>
    public string? Refusal { get; set; }

    /// <summary>Whether a call was refused because its copy had ended, as happens after a timer.</summary>
    public bool HasLateCall { get; set; }

    /// <summary>Whether two actors have used one context of EF Core.</summary>
    public bool SharesContext { get; private set; }

    /// <summary>The most ticks that an undisturbed actor has spent waiting for something other than the database.</summary>
    public int UsualIdleTicks { get; set; }

    /// <summary>Call it within <see cref="Change"/>.</summary>
    public void NoteContext(DatabaseCall call, RequestActor actor) =>
        SharesContext |= call.Context is { ContextId: var id } && !_contexts.TryAdd(id, actor) && _contexts[id] != actor;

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

                // No event reports that a thread has blocked.
                Monitor.Wait(_lock, (int)Math.Min(left, PollMilliseconds));
            }

            return true;
        }
    }
}
