using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Races;

/// <summary>Two accesses to one location that no synchronization orders. At least one of them writes.</summary>
/// <param name="Target">The field, such as "Shop.Cart.count", or else the type of the array or object, such as "List".</param>
/// <param name="Kind">How serious it is.</param>
/// <param name="First">The earlier access.</param>
/// <param name="Second">The access that the calling thread is about to make.</param>
internal sealed record DetectedRace(string Target, RaceKind Kind, RacingAccess First, RacingAccess Second);
