namespace SimGraph.Runtime.Randomness;

/// <summary>
/// Named streams of random numbers. Drawing from one never affects another. Thread-safe; a returned <see cref="Random"/> is not.
/// </summary>
public interface IRandomSource
{
    /// <summary>
    /// Returns the stream for a purpose such as <c>election.timeout</c>. Keep the result; a second call continues the stream instead of
    /// restarting it.
    /// </summary>
    Random Get(string purpose);
}
