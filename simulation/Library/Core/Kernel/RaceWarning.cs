using System.Text.Json.Serialization;

namespace SimGraph.Simulation.Kernel;

/// <summary>Two conflicting accesses that no synchronization orders. It does not fail its run.</summary>
/// <param name="Subject">The field or the object. It has no line numbers, so it identifies the warning in a baseline.</param>
/// <param name="First">The earlier access.</param>
/// <param name="Second">The later access.</param>
internal sealed record RaceWarning(string Subject, RaceSide First, RaceSide Second)
{
    public RaceKind Kind { get; init; }

    public string Machine { get; init; } = string.Empty;

    /// <summary>The virtual time of the later access.</summary>
    public TimeSpan At { get; init; }

    /// <summary>The name and the arguments of the data row in which a test had it; null if the test has no rows.</summary>
    [JsonIgnore]
    public string? Row { get; init; }

    /// <summary>The two places, whichever came first.</summary>
    public (string, string) Pair =>
        string.CompareOrdinal(First.Place, Second.Place) < 0 ? (First.Place, Second.Place) : (Second.Place, First.Place);

    /// <summary>False if the earlier access has only its innermost frame.</summary>
    public bool HasBothStacks { get; init; }

    /// <summary>Names it in one line.</summary>
    public string Describe() => $"{Subject}: one thread {First.Place}, and another {Second.Place}";

    public IEnumerable<string> Lines() => [$"No synchronization orders these accesses to {Subject}:", .. First.Lines(), .. Second.Lines()];
}
