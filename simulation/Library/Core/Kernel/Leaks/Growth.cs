namespace SimGraph.Simulation.Kernel.Leaks;

/// <summary>What several starts and stops in one process have shown a <see cref="GrowthWatch"/> about each piece of work.</summary>
/// <param name="known">For each <see cref="Leftover.Work"/> that they have begun, the result and the number that has stayed.</param>
internal sealed class Growth(IReadOnlyDictionary<string, (Repetition Repetition, int Staying)> known)
{
    /// <summary>For code that cannot start twice in one process.</summary>
    public static Growth Unknown { get; } = new(new Dictionary<string, (Repetition, int)>());

    /// <summary>The static field that keeps each stopped component reachable; null if none does.</summary>
    public string? Retainer { get; set; }

    public bool Multiplies(string work) => known.GetValueOrDefault(work).Repetition == Repetition.Multiplies;

    /// <summary>Gives work that does not grow to the process. Work that was never seen may stay if a static field keeps it.</summary>
    /// <param name="left">A leak whose work has a name.</param>
    /// <param name="count">How much of that work is alive. A package may run its own timer through the callback of all its timers.</param>
    public Leftover Judge(Leftover left, int count) => known.GetValueOrDefault(left.Work!) switch
    {
        (Repetition.Never, _) => left with { Kind = LeftoverKind.OfProcess },
        (Repetition.Ends, int staying) when left.Kind == LeftoverKind.OfPackage && (left.IsKept || count <= staying) =>
            left with { Kind = LeftoverKind.OfProcess },
        (Repetition.Unknown, _) when left.IsKept => left with { Kind = LeftoverKind.Undecided },
        _ => left,
    };
}

/// <summary>Whether a further start and stop adds a piece of work.</summary>
internal enum Repetition
{
    Unknown,

    /// <summary>The process begins it once, or all the time, however many components there are.</summary>
    Never,

    /// <summary>Each component begins it, and it ends with the stop or by itself.</summary>
    Ends,

    /// <summary>Each component adds one more.</summary>
    Multiplies,
}
