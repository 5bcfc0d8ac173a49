// As in FastTrack (Flanagan and Freund, 2009), a location keeps the slot and time of its last write and of its concurrent reads. An access
// races with those that its vector clock does not cover. The detector only observes: it makes no choice and takes no step.

using System.Collections;
using System.Text;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Races;

/// <summary>Finds the data races of one process.</summary>
/// <param name="captureStack">Returns the stack of the calling thread.</param>
internal sealed class RaceDetector(Func<string> captureStack)
{
    private const int RacesMax = 200;
    private const int StacksMax = 2_000;
    private const int ElementsMax = 1_024;

    private readonly ShadowMemory _memory = new();
    private readonly ClockSlots _slots = new();
    private readonly SortedSet<string> _pairs = new(StringComparer.Ordinal);
    private readonly Dictionary<nint, bool> _isUnsafe = [];
    private long _actors;
    private int _stacks;

    /// <summary>Called on the thread of the second access, before that access, once for each pair of sites.</summary>
    public Action<DetectedRace>? Found { get; set; }

    /// <summary>Called before each access is recorded. It may let other threads run.</summary>
    public Action<PendingAccess>? Reaching { get; set; }

    /// <summary>The labels of the accesses that record their stacks, which is too slow for all of them.</summary>
    public IReadOnlyList<string> Watched { get; set; } = [];

    public HappensBefore Order => field ??= new HappensBefore(_memory);

    /// <param name="parent">Null if the simulator starts the actor.</param>
    /// <param name="name">Null for a work item.</param>
    public Actor Fork(Actor? parent, string? name) => new(name, ++_actors, parent?.Publish() ?? default);

    public void End(Actor actor)
    {
        _slots.Free(actor);
        actor.End();
    }

    /// <summary>Called when an array returns to its pool, which orders its users.</summary>
    public void Forget(Array array) => _memory.Find(array)?.Clear();

    public void Exempt(object subject) => _memory.Of(subject).IsExempt = subject is Array || IsUnsafe(subject);

    public void OnCall(Actor actor, object subject, MemoryEvent kind, string? site)
    {
        if (IsUnsafe(subject))
        {
            OnAccess(actor, subject, HappensBefore.Contents, kind, site);
        }
    }

    public void OnAccess(Actor actor, object? owner, nint offset, MemoryEvent kind, string? site)
    {
        Shadow shadow = _memory.Of(owner);
        Reaching?.Invoke(new PendingAccess(owner, (shadow, offset), kind, shadow.IsExempt ? null : site) { Locks = actor.Locks });
        if (shadow.Count >= ElementsMax && owner is Array && shadow.Find(offset) is null)
        {
            return;
        }

        Location location = _memory.At(shadow, offset);
        Access access = Stamp(actor, kind, shadow.IsExempt ? null : site);
        if (kind == MemoryEvent.ReadReference)
        {
            actor.Acquire(location.Released);
        }

        Access write = location.Write;
        if (!actor.Follows(write))
        {
            Report(owner, write, access);

            // In .NET, storing a reference publishes the contents of its object. So the race is on the reference only.
            if (kind == MemoryEvent.ReadReference)
            {
                actor.Acquire(location.KnownToWriter.With(write.Slot, write.Time));
            }
        }

        foreach (ref readonly Access read in access.Writes ? location.Reads : [])
        {
            if (!actor.Follows(read))
            {
                Report(owner, read, access);
            }
        }

        location.Add(access);

        // Spin locks and pools take a value with an interlocked operation, and often return it with a plain store.
        if (access.Writes && !location.Released.IsEmpty)
        {
            Order.Release(actor, owner, offset);
        }
    }

    private Access Stamp(Actor actor, MemoryEvent kind, string? site)
    {
        if (actor.Slot == Actor.NoSlot)
        {
            _slots.Assign(actor);
        }

        actor.Time += actor.IsPublished ? 1 : 0;
        actor.IsPublished = kind == MemoryEvent.WriteReference;
        return new Access(actor.Slot, actor.Time, kind, site, actor, actor.Locks, site is null ? null : StackIfWatched(site));
    }

    private string? StackIfWatched(string site)
    {
        for (int i = 0; i < Watched.Count && _stacks < StacksMax; i++)
        {
            if (site.StartsWith(Watched[i], StringComparison.Ordinal) && site[Watched[i].Length] == '\n')
            {
                _stacks++;
                return captureStack();
            }
        }

        return null;
    }

    private void Report(object? owner, Access first, Access second)
    {
        if (Found is null || first.Site is not { } one || second.Site is not { } other || _pairs.Count == RacesMax
            || !_pairs.Add(string.CompareOrdinal(one, other) < 0 ? one + other : other + one))
        {
            return;
        }

        string target = second.Field ?? first.Field ?? owner?.GetType().Name.Split('`')[0] ?? "a static field";
        bool isCollection = first.Kind >= MemoryEvent.ReadObject && second.Kind >= MemoryEvent.ReadObject;
        second = second with { Stack = second.Stack ?? captureStack() };
        Found(new DetectedRace(target, isCollection, first.Describe(), second.Describe()));
    }

    // Exact types, because a subclass may synchronize itself, as those of Random.Shared and Console.Out do.
    private bool IsUnsafe(object subject)
    {
        Type type = subject.GetType();
        if (!_isUnsafe.TryGetValue(type.TypeHandle.Value, out bool isUnsafe))
        {
            _isUnsafe[type.TypeHandle.Value] = isUnsafe = !type.IsNested && type.Namespace switch
            {
                "System.Collections.Generic" => subject is not Array && !type.Name.StartsWith("Synchronized", StringComparison.Ordinal),
                "System" or "System.IO" or "System.Text" or "System.Collections" =>
                    subject is Random or StringBuilder or StringWriter or StreamWriter or BinaryWriter or MemoryStream or ArrayList,
                _ => false,
            };
        }

        return isUnsafe;
    }
}
