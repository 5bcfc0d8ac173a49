using System.Reflection;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Kernel.Leaks;

/// <summary>An async method or a resource that is alive after a stop.</summary>
/// <param name="Name">Is the same in every run, and for the parts of one piece of work, such as a loop and its timer.</param>
/// <param name="Kind">Decides whether it is a leak.</param>
/// <param name="Subject">A <see cref="WaitingMethod"/> or a <see cref="LedgerEntry"/>.</param>
internal sealed record Leftover(string Name, LeftoverKind Kind, object Subject)
{
    /// <summary>The place of the call that has started it, if that is known and is not part of its own code.</summary>
    public string? Caller { get; init; }

    /// <summary>The method that a timer calls.</summary>
    public MethodInfo? Callback { get; init; }

    /// <summary>Its name in a <see cref="Growth"/>; null if it can only be the component's.</summary>
    public string? Work { get; init; }

    /// <summary>The task of the outermost method, if it is a part of such work.</summary>
    public Task? Root { get; init; }

    public Keeper Keeper { get; init; }

    /// <summary>Whether a method of the stopped component has called it, and has not awaited it.</summary>
    public bool IsCalledByComponent { get; init; }

    /// <summary>Whether its object can only be ended by a <c>Dispose</c>, which cannot wait.</summary>
    public bool EndsByDispose { get; init; }

    public bool IsLeak => Kind is LeftoverKind.OfUser or LeftoverKind.Resource or LeftoverKind.OfPackage;

    private string Text => field ??=
        $"{Subject}".Split('\n', 2) is [var head, .. var stack] ? string.Join('\n', [head + Origin, .. stack]) : "";

    private string? Origin => Caller is not null ? $", called by {Caller}"
        : Callback is null ? null : $", which calls {WaitingMethod.NameOf(Callback)}";

    public override string ToString() => Text;
}

/// <summary>The leaks come first, from the worst to the least.</summary>
internal enum LeftoverKind
{
    /// <summary>The user's code, or what that code has called and not awaited.</summary>
    OfUser,

    /// <summary>A connection, a file or a similar resource, whose owner is not known.</summary>
    Resource,

    /// <summary>A package's work that can still act.</summary>
    OfPackage,

    /// <summary>A package's method that nothing can resume.</summary>
    Dormant,

    /// <summary>Work that a further start and stop does not add to.</summary>
    OfProcess,

    /// <summary>Work that a static field keeps, and whose growth is not known.</summary>
    Undecided,
}

/// <summary>How the static fields of its assembly keep some work.</summary>
internal enum Keeper
{
    None,

    /// <summary>Through a field that any start may have assigned.</summary>
    Field,

    /// <summary>Through a <c>Lazy</c>, as a timer in a field of its own, or through any field of a package.</summary>
    Singleton,
}
