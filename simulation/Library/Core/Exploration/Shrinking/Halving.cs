namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>Delta debugging of a list: removes halves, then quarters, and finally single items until none can be removed.</summary>
internal static class Halving
{
    /// <summary>Returns the shortest list found. The empty list is never tried.</summary>
    /// <param name="items">The items with which the failure occurs.</param>
    /// <param name="attempt">Receives a shorter list. Returns the items to keep if the failure still occurs, and otherwise null.</param>
    /// <param name="canContinue">Returns false when the caller has no runs or time left.</param>
    public static IReadOnlyList<T> Reduce<T>(
        IReadOnlyList<T> items, Func<IReadOnlyList<T>, IReadOnlyList<T>?> attempt, Func<bool> canContinue)
    {
        for (int size = (items.Count + 1) / 2; items.Count > 1 && canContinue(); size = Math.Min(size + 1, items.Count) / 2)
        {
            int count = items.Count;
            for (int end = count; end > 0 && canContinue(); end = Math.Min(end - size, items.Count))
            {
                T[] shorter = [.. items.Take(Math.Max(0, end - size)), .. items.Skip(end)];
                items = (shorter.Length > 0 ? attempt(shorter) : null) ?? items;
            }

            if (size == 1 && items.Count == count)
            {
                break;
            }
        }

        return items;
    }
}
