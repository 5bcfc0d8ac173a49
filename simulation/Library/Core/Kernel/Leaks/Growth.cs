namespace SimGraph.Simulation.Kernel.Leaks;

/// <summary>What several starts and stops in one process have shown a <see cref="GrowthWatch"/> about each piece of work.</summary>
/// <param name="known">The result for each <see cref="Leftover.Work"/> that they have begun.</param>
internal sealed class Growth(IReadOnlyDictionary<string, Repetition> known)
{
    /// <summary>For code that cannot start twice in one process.</summary>
    public static Growth Unknown { get; } = new(new Dictionary<string, Repetition>());

    /// <summary>The static field that keeps each stopped component reachable; null if none does.</summary>
    public string? Retainer { get; set; }

    public bool Multiplies(string work) => known.GetValueOrDefault(work) == Repetition.Multiplies;

    /// <summary>Gives work that does not grow to the process. Work that was never seen may stay if a static field keeps it.</summary>
    public Leftover Judge(Leftover left) => (left.Work is null ? Repetition.Multiplies : known.GetValueOrDefault(left.Work)) switch
    {
        Repetition.Never => left with { Kind = LeftoverKind.OfProcess },
        Repetition.Ends when left is { IsKept: true, Kind: LeftoverKind.OfPackage } => left with { Kind = LeftoverKind.OfProcess },
        Repetition.Unknown when left.IsKept => left with { Kind = LeftoverKind.Undecided },
        _ => left,
    };
}

/// <summary>Whether a further start and stop adds a piece of work.</summary>
internal enum Repetition
{
    Unknown,

    /// <summary>The process begins it once, or all the time, however many components there are.</summary>
    Never,

    /// <summary>Each component begins this method, and it ends by itself.</summary>
    Ends,

    /// <summary>Each component adds one more.</summary>
    Multiplies,
}
