namespace SimGraph.Runtime.Concurrency;

/// <summary>
/// Declares that a stop must not interrupt a wait, such as that of a writer that drains its closed queue. If a wait gets
/// <see cref="CancellationToken.None"/> instead, a simulation reports that it has lost its token.
/// </summary>
internal static class Uninterrupted
{
    /// <summary>Never cancelled. The waits of this assembly register no callback on it.</summary>
    public static CancellationToken Token { get; } = new CancellationTokenSource().Token;
}
