using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>One side of a <see cref="DetectedRace"/>.</summary>
/// <param name="Label">Such as "read `count` at Cart.cs:31".</param>
/// <param name="Method">Such as "Shop.Cart.Add".</param>
/// <param name="Writes">Whether the access changes the location.</param>
/// <param name="Thread">The name of the thread or work item.</param>
/// <param name="Locks">The locks that it holds, such as "Object #2".</param>
/// <param name="Stack">An earlier access has only its innermost frame, unless it is <see cref="RaceDetector.Watched"/>.</param>
internal sealed record RacingAccess(string Label, string Method, bool Writes, string Thread, IReadOnlyList<string> Locks, string Stack)
{
    /// <summary>The method and the line of the access.</summary>
    public SourceFrame Site { get; init; } = new(Method, File: null, Line: 0);
}
