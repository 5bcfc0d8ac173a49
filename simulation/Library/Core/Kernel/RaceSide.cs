using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Kernel;

/// <summary>One of the two accesses of a <see cref="RaceWarning"/>.</summary>
/// <param name="Place">The label of the access, such as "wrote `count` at Cart.cs:31".</param>
/// <param name="Thread">The name of its thread.</param>
/// <param name="Locks">The locks that the thread held.</param>
/// <param name="Stack">Its frames, one on each line.</param>
internal sealed record RaceSide(string Place, string Thread, IReadOnlyList<string> Locks, string Stack)
{
    private const int FramesMax = 6;

    /// <summary>The line of the access itself, and then the frames of <see cref="Stack"/>, whose lines may be imprecise.</summary>
    public IReadOnlyList<SourceFrame> Frames { get; init; } = [];

    public static string Holding(IReadOnlyList<string> locks) => $"holding {(locks.Count == 0 ? "no lock" : string.Join(" and ", locks))}";

    public IEnumerable<string> Lines() =>
    [
        $"{Thread} {Place}, {Holding(Locks)}",
        .. Stack.Split('\n', StringSplitOptions.RemoveEmptyEntries).Take(FramesMax),
    ];
}
