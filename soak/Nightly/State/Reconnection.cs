// A machine of a fleet gives up after --reconnect, or 20 seconds after the end of its --time. Its report then has all failures that it
// knows, stored or not, and the same command continues the campaign. If the server does not respond at the start, the command fails after
// 20 seconds, because the address may be wrong.

using System.Diagnostics;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.Nightly.State;

/// <summary>Repeats an operation while its server is away, and decides when to give up.</summary>
/// <param name="limit">The longest wait for one outage.</param>
/// <param name="notes">Receives a line when an outage begins, and when it ends.</param>
/// <param name="interrupted">Ends the waiting. An operation is still tried twice, so that an interrupted session gets its report.</param>
internal sealed class Reconnection(TimeSpan limit, TextWriter notes, CancellationToken interrupted)
{
    /// <summary>Long enough for an ordinary restart, and short enough for a user who has mistyped the address.</summary>
    private static readonly TimeSpan ShortLimit = TimeSpan.FromSeconds(20);

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    /// <summary>What is left of the session's time. An outage does not extend it by more than the short limit.</summary>
    public Func<TimeSpan> TimeLeft { get; set; } = static () => TimeSpan.MaxValue;

    /// <summary>Tries one new connection, without waiting.</summary>
    public static Reconnection Once() => new(TimeSpan.Zero, TextWriter.Null, CancellationToken.None);

    public void ThrowIfInterrupted() => interrupted.ThrowIfCancellationRequested();

    /// <exception cref="DatabaseLostException">The server has not come back in time.</exception>
    public T Run<T>(Func<T> attempt)
    {
        try
        {
            return attempt();
        }
        catch (DatabaseLostException lost)
        {
            TimeSpan useful = lost.HasEverAnswered && TimeLeft() > ShortLimit ? TimeLeft() : ShortLimit;
            TimeSpan patience = useful < limit ? useful : limit;
            notes.WriteLine($"The database is away ({lost.Message}). Reconnecting for up to {Quantity.Time(patience)}.");
            return Retry(attempt, patience);
        }
    }

    private T Retry<T>(Func<T> attempt, TimeSpan patience)
    {
        var clock = Stopwatch.StartNew();
        while (true)
        {
            try
            {
                T result = attempt();
                notes.WriteLine($"Reconnected after {Quantity.Time(clock.Elapsed)}.");
                return result;
            }
            catch (DatabaseLostException lost)
            {
                if (clock.Elapsed >= patience || interrupted.WaitHandle.WaitOne(Pause))
                {
                    throw new DatabaseLostException($"no connection for {Quantity.Time(clock.Elapsed)}: {lost.Message}", lost);
                }
            }
        }
    }
}
