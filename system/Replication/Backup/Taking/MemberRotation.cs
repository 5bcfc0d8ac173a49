using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;

namespace SimGraph.Replication.Backup.Taking;

/// <summary>Chooses the next member round-robin, and backs off exponentially between failed attempts.</summary>
internal sealed class MemberRotation(IPlatform platform, BackupOptions options)
{
    private const int DoublingsMax = 16;

    private readonly Random _jitter = platform.Random.Get("backup.backoff");
    private int _next;

    /// <summary>Number of consecutive failed attempts.</summary>
    public int Failed { get; private set; }

    public NetworkAddress Next()
    {
        NetworkAddress address = options.Addresses[_next];
        _next = (_next + 1) % options.Addresses.Length;
        return address;
    }

    public void Succeeded() => Failed = 0;

    /// <summary>Counts a failed attempt and waits before the next one.</summary>
    public async Task BackOffAsync(CancellationToken cancellationToken)
    {
        TimeSpan delay = options.RetryDelayMin * (1 << Math.Min(Failed++, DoublingsMax));
        delay = (delay < options.RetryDelayMax ? delay : options.RetryDelayMax) * (0.5 + (0.5 * _jitter.NextDouble()));
        await platform.Clock.DelayAsync(delay, cancellationToken);
    }
}
