// As in FastTrack (Flanagan and Freund, 2009), a location keeps the slot and time of its last write and of its concurrent reads. An access
// races with those that its vector clock does not cover. The detector only observes: it makes no choice and takes no step.
//
// Each thread and each work item has its own clock, so neither the reuse of a pool thread nor the simulator's hand-over orders anything. A
// stored reference publishes its object, as in the memory model of .NET, so double-checked locking is one race, on the reference.
// Accidental synchronization, such as a shared counter, hides a race in that run.
//
// Memory is bounded by the CheckLimits. These bounds can hide a race, but cannot invent one.
//
// In a large program, a search rarely finds the one bad interleaving. But if no synchronization orders two accesses, their happens-before
// order shows that in almost any schedule that executes both. The detector does not see order that passes through another process, a file,
// a memory barrier alone or a plain field of a package. That can cause a false report, so a race alone is only a warning.

using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Interception.Races.Events;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>Finds the data races of one process.</summary>
/// <param name="captureStack">Returns the stack of the calling thread, or null.</param>
/// <param name="unsimulated">Runs a function outside the simulation.</param>
/// <param name="plans">Knows what the methods of the framework do with their objects.</param>
internal sealed partial class RaceDetector(Func<string?> captureStack, Func<Func<object?>, object?> unsimulated, CallPlans plans)
{
    private const int StacksMax = 2_000;
    private const int CreatedMax = 5_000;

    private readonly SortedSet<string> _pairs = new(StringComparer.Ordinal);
    private readonly List<object> _created = [];
    private long _actors;
    private int _stacks;

    /// <summary>Called on the thread of the second access, before that access, once for each pair of sites.</summary>
    public Action<DetectedRace>? Found { get; set; }

    /// <summary>Called whenever one of the <see cref="CheckLimits"/> may hide a race that would be reported.</summary>
    public Action<CoverageGap>? Limited { get; set; }

    /// <summary>Called before each access is recorded. It may let other threads run.</summary>
    public Action<PendingAccess>? Reaching { get; set; }

    /// <summary>The labels of the accesses that record their stacks, which is too slow for all of them.</summary>
    public IReadOnlyList<string> Watched { get; set; } = [];

    /// <summary>Whether only those races of the application count that concern a <see cref="Guide"/>.</summary>
    public bool NeedsGuide { get; set; }

    /// <summary>Whether it gets no accesses, because its run can report no race.</summary>
    public bool IsOff { get; set; }

    /// <summary>Null for a table that gives the objects hash codes.</summary>
    public IObjectTable<Shadow>? Objects { get; init; }

    public IRaceGuide? Guide { get; set; }

    /// <summary>The objects that tests have created, also before there is a <see cref="Guide"/>.</summary>
    public IReadOnlyList<object> CreatedByTests => _created;

    public HappensBefore Order => field ??= new HappensBefore(Memory);

    private ShadowMemory Memory => field ??= new ShadowMemory(Objects, NoteGap);

    private ClockSlots Slots => field ??= new ClockSlots(NoteGap);

    private LockOrders<Access?> LockOrders => field ??= new(NoteGap);

    /// <param name="parent">Null if the simulator starts the actor.</param>
    /// <param name="name">Null for a work item.</param>
    public Actor Fork(Actor? parent, string? name) => new(name, ++_actors, parent?.Publish() ?? default);

    public void End(Actor actor)
    {
        Slots.Free(actor);
        actor.End();
    }

    /// <summary>Called when an array returns to its pool, which orders its users.</summary>
    public void Forget(Array array) => Memory.Find(array)?.Clear();

    /// <summary>Concerns the elements of an array and the calls on an object, but not the fields of the program's own classes.</summary>
    public void Exempt(object subject) => Memory.Of(subject).IsExempt = true;

    public void OnCreationByTest(object subject)
    {
        if (NeedsGuide && _created.Count < CreatedMax)
        {
            _created.Add(subject);
        }
    }

    public void OnLockRequest(Actor actor, object subject, string? site)
    {
        if (Reportable(site) is null)
        {
            return;
        }

        if (actor.Locks.Length == CheckLimits.HeldLocks.Max)
        {
            NoteGap(CheckLimits.HeldLocks.Gap);
        }

        string name = Order.NameLock(subject);
        var request = new Access(Actor.NoSlot, Time: 0, MemoryEvent.RequestLock, site, actor, actor.Locks, Stack: string.Empty);
        Access? opposite = Array.IndexOf(actor.Locks, name) < 0 ? LockOrders.Add(actor, actor.Locks, name, request) : null;
        if (opposite is not null)
        {
            Report(subject, opposite.Value, request);
        }

        Reaching?.Invoke(new PendingAccess(subject, (Memory.Of(subject), HappensBefore.Signals), MemoryEvent.RequestLock, site)
        {
            Locks = actor.Locks,
            InvertsLockOrder = opposite is not null,
        });
    }

    /// <summary>The size is that of a struct that is stored as a whole, and otherwise 0.</summary>
    public void OnAccess(Actor actor, object? owner, nint offset, MemoryEvent kind, string? site, int size = 0)
    {
        if (owner is not null && AccessSite.IsOfTests(site))
        {
            Guide?.OnUseByTest(owner);
        }

        Shadow shadow = Memory.Of(owner);
        site = shadow.IsExempt && (owner is Array || offset == HappensBefore.Contents) ? null : Reportable(site);
        Reaching?.Invoke(new PendingAccess(owner, (shadow, offset), kind, site) { Locks = actor.Locks, Called = actor.Called });
        if (kind is MemoryEvent.Update or MemoryEvent.AtomicUpdate)
        {
            // The updates of a field have a location of their own, at which atomic ones do not conflict with each other.
            Record(actor, owner, shadow, nint.MinValue + offset, kind == MemoryEvent.Update ? MemoryEvent.Write : MemoryEvent.Read, site);
            return;
        }

        if (size > CheckLimits.StructBytes.Max && site is not null)
        {
            NoteGap(CheckLimits.StructBytes.Gap);
        }

        for (int part = 0; part < Math.Clamp(size, 1, CheckLimits.StructBytes.Max); part += sizeof(int))
        {
            Record(actor, owner, shadow, offset + part, kind, site);
        }
    }

    private void Record(Actor actor, object? owner, Shadow shadow, nint offset, MemoryEvent kind, string? site)
    {
        if (shadow.Ranges is not null)
        {
            CheckRanges(owner, shadow, new ArrayRange(offset, offset + 1), Stamp(actor, kind, site));
        }

        if (shadow.Count >= CheckLimits.ArrayElements.Max && owner is Array && shadow.Find(offset) is null)
        {
            RecordInRest(actor, shadow, kind, site);
            return;
        }

        Location location = Memory.At(shadow, offset);
        Access access = Stamp(actor, kind, site);
        if (actor.StoresNewObject)
        {
            access = access with { Publishes = access.Writes && !location.WasReadWithoutLock(actor) };
            actor.StoresNewObject = false;
        }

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

        if (access.Writes)
        {
            foreach (ref readonly Access read in location.Reads)
            {
                if (!actor.Follows(read))
                {
                    Report(owner, read, access);
                }
            }
        }

        if (access.Writes && site is not null && !location.FollowsDroppedReads(actor))
        {
            NoteGap(CheckLimits.ConcurrentReads.Gap);
        }

        location.Add(access);

        // Spin locks and pools take a value with an interlocked operation, and often return it with a plain store.
        if (access.Writes && !location.Released.IsEmpty)
        {
            Order.Release(actor, owner, offset);
        }
    }

    // If all accesses to these elements are ordered, or only read, there is no race to miss. Otherwise they may concern different elements.
    private void RecordInRest(Actor actor, Shadow array, MemoryEvent kind, string? site)
    {
        Location rest = array.Rest ??= new Location(offset: 0, next: null);
        Access access = Stamp(actor, kind, site: null);
        bool isOrdered = actor.Follows(rest.Write) && (!access.Writes || rest.FollowsDroppedReads(actor));
        if (access.Writes)
        {
            foreach (ref readonly Access read in rest.Reads)
            {
                isOrdered &= actor.Follows(read);
            }
        }

        if (!isOrdered && site is not null)
        {
            NoteGap(CheckLimits.ArrayElements.Gap);
        }

        rest.Add(access);
    }

    // Trials run under the detector too, but only simultaneous copies report races.
    private void NoteGap(CoverageGap gap)
    {
        if (Found is not null && (!NeedsGuide || Guide is not null))
        {
            Limited?.Invoke(gap);
        }
    }

    private Access Stamp(Actor actor, MemoryEvent kind, string? site)
    {
        if (actor.Slot == Actor.NoSlot)
        {
            Slots.Assign(actor);
        }

        if (actor.IsPublished)
        {
            actor.Time++;
        }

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
                return (string?)unsimulated(captureStack);
            }
        }

        return null;
    }

    private void Report(object? owner, Access first, Access second)
    {
        if (Found is null || Reportable(first.Site) is not { } one || second.Site is not { } other)
        {
            return;
        }

        if (NeedsGuide && Guide?.HasVisited(one) != true && Guide?.HasVisited(other) != true)
        {
            return;
        }

        string pair = string.CompareOrdinal(one, other) < 0 ? one + other : other + one;
        if (_pairs.Contains(pair) || !CheckLimits.Races.Allows(_pairs.Count + 1, NoteGap))
        {
            return;
        }

        _pairs.Add(pair);
        if (Guide?.Blames(owner) == false || (second.Actor.Called is { } outer && Guide?.Blames(outer) == false))
        {
            return;
        }

        string target = second.Field ?? first.Field ?? owner?.GetType().Name.Split('`')[0] ?? "a static field";
        second = second with { Stack = second.Stack ?? (string?)unsimulated(captureStack) };
        Found(new DetectedRace(target, KindOf(first, second), first.Describe(), second.Describe()));
    }

    private string? Reportable(string? site)
    {
        if (site is AccessSite.Unnamed)
        {
            NoteGap(CheckLimits.SiteCharacters.Gap);
            return null;
        }

        return NeedsGuide && AccessSite.IsOfTests(site) ? null : site;
    }

    private static RaceKind KindOf(Access first, Access second)
    {
        if (second.Kind == MemoryEvent.RequestLock)
        {
            return RaceKind.LockOrder;
        }

        // Two writers that publish under different locks can lose an update.
        bool hasOneWriter = first.Writes != second.Writes;
        if (hasOneWriter && (first.Publishes || second.Publishes))
        {
            return RaceKind.Publication;
        }

        return first.Overwrites || second.Overwrites ? RaceKind.Access : RaceKind.Publication;
    }
}
