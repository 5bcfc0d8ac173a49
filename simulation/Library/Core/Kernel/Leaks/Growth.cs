namespace SimGraph.Simulation.Kernel.Leaks;

/// <summary>What several starts and stops have shown a <see cref="GrowthWatch"/> about each piece of work.</summary>
/// <param name="known">For each <see cref="Leftover.Work"/> that they have begun, the result and the number that has stayed.</param>
internal sealed class Growth(IReadOnlyDictionary<string, (Repetition Repetition, int Staying)> known)
{
    /// <summary>For code that cannot start twice in one process.</summary>
    public static Growth Unknown { get; } = new GrowthWatch().Conclude();

    /// <summary>The static field that keeps each stopped component reachable; null if none does.</summary>
    public string? Retainer { get; set; }

    public bool Multiplies(string work) => known.GetValueOrDefault(work).Repetition == Repetition.Multiplies;

    /// <summary>Gives the leftovers of one stop that do not grow to the process.</summary>
    public Leftover[] Judge(Leftover[] all)
    {
        int CountOf(string? work) => all.Where(one => one.Work == work).Select(static one => one.Root ?? one.Subject)
            .Distinct(ReferenceEqualityComparer.Instance).Count();
        Leftover[] judged = Array.ConvertAll(all, left => Judge(left, CountOf(left.Work)));

        // Work that begins by itself needs a timer or a loop of the process that begins it.
        bool hasStarter = Array.Exists(judged, static one => one.Kind == LeftoverKind.OfProcess);
        return Array.ConvertAll(judged, left => hasStarter && left is { IsLeak: true, Work: not null, IsCalledByComponent: false }
            && known.GetValueOrDefault(left.Work).Repetition == Repetition.Recurs ? left with { Kind = LeftoverKind.OfProcess } : left);
    }

    // The user's work needs more evidence than a package's, because a wrong excuse would hide a leak in every run. A package may run its
    // own timer through the callback of all its timers, and a pool has more connections if it has more callers.
    private Leftover Judge(Leftover left, int count)
    {
        (Repetition repetition, int staying) =
            left is { IsLeak: true, Work: { } work } ? known.GetValueOrDefault(work) : (Repetition.Multiplies, 0);
        bool isOfProcess = (repetition, left.Kind) switch
        {
            (Repetition.OncePerProcess, LeftoverKind.Resource) =>
                count <= staying || left.Subject is LedgerEntry { Kind: LedgerKind.Connection },
            (Repetition.OncePerProcess, _) or (Repetition.Seldom or Repetition.Recurs, LeftoverKind.OfPackage) => true,
            (Repetition.Seldom, _) => left.Keeper != Keeper.None,
            (Repetition.Ends, LeftoverKind.OfPackage) => left.Keeper != Keeper.None || count <= staying,
            (Repetition.Ends, _) => left.Keeper != Keeper.None && count <= staying,
            _ => false,
        };
        return isOfProcess ? left with { Kind = LeftoverKind.OfProcess }
            : (repetition, left.Keeper) is (Repetition.Unknown, Keeper.Singleton) ? left with { Kind = LeftoverKind.Undecided } : left;
    }
}

/// <summary>Whether a further start and stop adds a piece of work.</summary>
internal enum Repetition
{
    Unknown,

    /// <summary>The first component of each process begins it, and no other.</summary>
    OncePerProcess,

    /// <summary>Only some components begin it.</summary>
    Seldom,

    /// <summary>It begins all the time, also without a component, and its amount stays the same.</summary>
    Recurs,

    /// <summary>Each component begins it, and it ends with the stop or by itself.</summary>
    Ends,

    /// <summary>Each component adds one more.</summary>
    Multiplies,
}
