namespace SimGraph.FlakyTests;

/// <summary>Assertions that are the same under every framework.</summary>
internal static class Expect
{
    public static void True(bool condition) => Equal(true, condition);

    public static void Equal<T>(T expected, T actual)
    {
        if (!EqualityComparer<T>.Default.Equals(expected, actual))
        {
            throw new InvalidOperationException($"Expected {expected}, but found {actual}.");
        }
    }
}
