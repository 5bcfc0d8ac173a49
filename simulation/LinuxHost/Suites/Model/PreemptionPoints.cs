namespace SimGraph.Hosting.Suites.Model;

/// <summary>The places at which one run of a test could have been preempted.</summary>
/// <param name="Points">The <see cref="Interruption.Point"/> of each, in the order of the run.</param>
/// <param name="HasMore">Whether the run had more than <see cref="PointsMax"/>, and the later ones are missing.</param>
/// <param name="Rivals">The number of other threads that were ready at the last preemption of the run.</param>
internal sealed record PreemptionPoints(IReadOnlyList<long> Points, bool HasMore, int Rivals)
{
    public const int PointsMax = 10_000;
}
