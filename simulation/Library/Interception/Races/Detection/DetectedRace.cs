using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>Two accesses to one location that no synchronization orders. At least one of them writes.</summary>
/// <param name="Target">The field, such as "Shop.Cart.count", or else the type of the array or object, such as "List".</param>
/// <param name="Kind">How serious it is.</param>
/// <param name="First">The earlier access.</param>
/// <param name="Second">The access that the calling thread is about to make.</param>
internal sealed record DetectedRace(string Target, RaceKind Kind, RacingAccess First, RacingAccess Second)
{
    public RaceWarning ToWarning(Func<RacingAccess, RaceSide> sideOf) => new(Subject, sideOf(First), sideOf(Second)) { Kind = Kind };

    // A field has a qualified name. An array or a collection has only a type, so a method that changes it distinguishes it from others.
    private string Subject => Target.Contains('.', StringComparison.Ordinal) ? Target : $"{Target} in {Writer ?? Second.Method}";

    private string? Writer =>
        new[] { First, Second }.Where(static one => one.Writes).Select(static one => one.Method).Min(StringComparer.Ordinal);
}
