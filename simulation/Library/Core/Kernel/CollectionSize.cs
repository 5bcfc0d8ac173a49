using System.Collections;

namespace SimGraph.Simulation.Kernel;

/// <summary>Counts the items of a collection, without running the code of the program, and without waiting for its locks.</summary>
internal static class CollectionSize
{
    /// <summary>Returns the number of items in a plain or concurrent collection of .NET, and 0 for any other value.</summary>
    public static int Of(object? value) => value is IEnumerable items and not IDisposable
        && value.GetType().Namespace is "System.Collections.Generic" or "System.Collections.Concurrent" ? items.Cast<object?>().Count() : 0;
}
