namespace SimGraph.Hosting.Guest.Races;

/// <summary>Two accesses to one location that no synchronization orders. At least one of them writes.</summary>
/// <param name="Target">The field, such as "Shop.Cart.count", or else the type of the array or object, such as "List".</param>
/// <param name="IsCollection">Whether both are calls on an object that is not thread-safe, which may fail if they overlap.</param>
/// <param name="First">The earlier access.</param>
/// <param name="Second">The access that the calling thread is about to make.</param>
internal sealed record DetectedRace(string Target, bool IsCollection, RacingAccess First, RacingAccess Second);
