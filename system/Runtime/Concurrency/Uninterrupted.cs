namespace SimGraph.Runtime.Concurrency;

/// <summary>
/// Declares that a stop must not interrupt a wait, such as that of a writer that drains its closed queue. The stop properties take
/// <see cref="CancellationToken.None"/> at a wait for a lost token.
/// </summary>
internal static class Uninterrupted
{
    /// <summary>Never cancelled. The waits of this assembly register no callback on it.</summary>
    public static CancellationToken Token { get; } = new CancellationTokenSource().Token;
}
