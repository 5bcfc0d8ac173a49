// The response size adapts to the link: it halves after a late response and doubles after a fast one. Otherwise a response too large for
// the link would be requested repeatedly, and each retry would queue up after the previous one.

using SimGraph.Replication.Fanout.Wire;

namespace SimGraph.Replication.Fanout.Following;

/// <summary>The single outstanding request for missed entries, and the results of recent ones. Not thread-safe.</summary>
/// <param name="timeout">The time after which a response counts as late.</param>
/// <param name="bytesMax">Upper bound of the response size.</param>
internal sealed class CatchUpCall(TimeSpan timeout, int bytesMax)
{
    private const int BytesMin = 1024;
    private int _halvings;

    /// <summary>The current limit on the response size.</summary>
    public int BytesMax => Math.Max(bytesMax >> _halvings, Math.Min(BytesMin, bytesMax));

    /// <summary>Number of the last request.</summary>
    public ulong Number { get; private set; } = HistoryFrame.Wanted;

    /// <summary>True while a response is outstanding.</summary>
    public bool IsWaiting { get; private set; }

    /// <summary>When the request, or the last chunk request, was sent.</summary>
    public TimeSpan AskedAt { get; private set; }

    /// <summary>Consecutive requests and retries that made no progress.</summary>
    public int Failures { get; private set; }

    /// <summary>Earliest time for the next request after a refusal.</summary>
    public TimeSpan NotBefore { get; private set; }

    /// <summary>Starts a request and returns its number.</summary>
    public ulong Begin(TimeSpan now)
    {
        IsWaiting = true;
        AskedAt = now;
        return ++Number;
    }

    /// <summary>Records that another chunk was requested.</summary>
    public void AskAgain(TimeSpan now) => AskedAt = now;

    /// <summary>Records that a response made progress.</summary>
    public void Progressed(TimeSpan now)
    {
        if (Failures == 0 && now - AskedAt < timeout / 4)
        {
            _halvings = Math.Max(0, _halvings - 1);
        }

        CameLate(now);
    }

    /// <summary>Records a response that was no longer awaited, but was still useful.</summary>
    public void CameLate(TimeSpan now)
    {
        Failures = 0;
        AskedAt = now;
    }

    public void End() => IsWaiting = false;

    public void Failed() => Failures++;

    /// <summary>Records a timeout and halves the response size.</summary>
    public void WasLate()
    {
        Failures++;
        _halvings = BytesMax > BytesMin ? _halvings + 1 : _halvings;
    }

    /// <summary>Ends a refused request and delays the next one.</summary>
    public void Refused(TimeSpan notBefore)
    {
        IsWaiting = false;
        Failures++;
        NotBefore = notBefore;
    }

    /// <summary>Called when the replica switches to another member.</summary>
    public void Reset()
    {
        IsWaiting = false;
        Failures = 0;
        NotBefore = TimeSpan.Zero;
    }
}
