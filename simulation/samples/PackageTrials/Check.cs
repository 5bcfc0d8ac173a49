namespace PackageTrials;

/// <summary>Fails the run. The simulator groups violations by exception type, so each kind has its own.</summary>
internal static class Check
{
    public static void That(bool holds, string otherwise)
    {
        if (!holds)
        {
            Fail(new WrongResultException(otherwise));
        }
    }

    public static void Equal(string expected, string? actual) =>
        That(expected == actual, $"expected {Shorten(expected)}, got {Shorten(actual ?? "null")}");

    public static async Task EndsWithinAsync(TimeSpan timeout, string name, Func<Task> call)
    {
        using var watchdog = new Timer(_ => Fail(new LateCallException($"{name} has not ended after {timeout}")), null, timeout, timeout);
        await call();
    }

    // Throws on another thread, because packages catch exceptions from their callbacks.
    public static void Fail(Exception failure) => ThreadPool.QueueUserWorkItem(_ => throw failure);

    /// <summary>Ends the run without a violation, so that a known finding does not hide new ones.</summary>
    public static void EndAtKnownFinding(string name)
    {
        Console.WriteLine($"known finding: {name}");
        Environment.Exit(0);
    }

    private static string Shorten(string text) => text.Length <= 40 ? $"\"{text}\"" : $"\"{text[..40]}\" ({text.Length} characters)";

    private sealed class WrongResultException(string message) : Exception(message);

    private sealed class LateCallException(string message) : Exception(message);
}
