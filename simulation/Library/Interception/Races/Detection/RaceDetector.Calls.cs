using SimGraph.Rules.Coverage;
using SimGraph.Rules.Hooks;
using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>The accesses that the framework makes for the program: to objects that are not thread-safe, and to ranges of arrays.</summary>
internal sealed partial class RaceDetector
{
    private UnsafeObjects Unsafe => field ??= new UnsafeObjects(plans, unsimulated, NoteGap);

    /// <summary>
    /// Records a call as a use of each object that the method reaches. The code of the method says whether it writes. Only for a
    /// <c>DbContext</c>, whose code is not analyzed, the <paramref name="kind"/> says so.
    /// </summary>
    public void OnCall(Actor actor, object subject, MemoryEvent kind, string? site)
    {
        ReadOnlySpan<char> key = AccessSite.KeyOf(site);
        if (AccessSite.IsOfTests(site))
        {
            Guide?.OnUseByTest(subject);
        }

        if (Unsafe.UsedBy(subject, key.IsEmpty ? MethodKey.Enumerate : key, out (object, ObjectUse)[] others) is not { } first)
        {
            return;
        }

        // If the races on an object are exempt, so are those on the objects inside it.
        bool isExempt = (first.Subject != subject || others.Length > 0) && Memory.Find(subject) is { IsExempt: true };
        actor.Called = subject;
        Use(actor, first, kind, isExempt ? null : site);
        foreach ((object, ObjectUse) other in others)
        {
            Use(actor, other, kind, isExempt ? null : site);
        }

        actor.Called = null;
    }

    /// <summary>
    /// Exempts a <c>[ThreadStatic]</c> cache of the framework, and the objects in it. The framework lends them to the program, as it lends
    /// a <c>Utf8JsonWriter</c> to a converter. Work items on one thread share them safely, and ordering those would hide their other races.
    /// </summary>
    public void OnThreadCache(object cache)
    {
        if (!Memory.Of(cache).IsExempt)
        {
            Array.ForEach([cache, .. ObjectsIn(cache)], Exempt);
        }
    }

    /// <summary>Announces a range that a call is about to use. A steered run may pause the thread here.</summary>
    public void BeforeRange(Actor actor, Array array, nint start, bool mayWrite, string? site)
    {
        if (AccessSite.IsOfTests(site))
        {
            Guide?.OnUseByTest(array);
        }

        Shadow shadow = Memory.Of(array);
        MemoryEvent kind = mayWrite ? MemoryEvent.Write : MemoryEvent.Read;
        site = shadow.IsExempt ? null : Reportable(site);
        Reaching?.Invoke(new PendingAccess(array, (shadow, start), kind, site) { Locks = actor.Locks });
    }

    public void OnRange(Actor actor, Array array, ArrayRange range, MemoryEvent kind, string? site)
    {
        Shadow shadow = Memory.Of(array);
        Access access = Stamp(actor, kind, shadow.IsExempt ? null : Reportable(site));
        CheckRanges(array, shadow, range, access);
        if (shadow.Count > 0)
        {
            foreach (Location element in shadow.Within(range, AddressOwners.OffsetOf(array, 1)))
            {
                CheckElement(array, element, access);
            }
        }

        if (!(shadow.Ranges ??= new RangeHistory()).Add(range, access) && access.Site is not null)
        {
            NoteGap(CheckLimits.ArrayRanges.Gap);
        }
    }

    private object[] ObjectsIn(object owner) => (object[])unsimulated(() => owner.GetType().GetFields(Members.OfInstance)
        .Where(static field => field.FieldType is { IsValueType: false, IsPointer: false, IsFunctionPointer: false })
        .Select(field => field.GetValue(owner)).OfType<object>().ToArray())!;

    private void Use(Actor actor, (object Subject, ObjectUse Use) used, MemoryEvent kind, string? site) =>
        OnAccess(actor, used.Subject, HappensBefore.Contents, used.Use == ObjectUse.Write ? MemoryEvent.WriteObject : kind, site);

    private void CheckRanges(object? array, Shadow shadow, ArrayRange range, in Access access)
    {
        foreach (ref readonly (ArrayRange Range, Access Access) known in shadow.Ranges is null ? default : shadow.Ranges.Ranges)
        {
            if ((access.Writes || known.Access.Writes) && known.Range.Overlaps(range) && !access.Actor.Follows(known.Access))
            {
                Report(array, known.Access, access);
            }
        }
    }

    private void CheckElement(Array array, Location element, in Access access)
    {
        if (!access.Actor.Follows(element.Write))
        {
            Report(array, element.Write, access);
        }

        foreach (ref readonly Access read in access.Writes ? element.Reads : default)
        {
            if (!access.Actor.Follows(read))
            {
                Report(array, read, access);
            }
        }
    }
}
