using SimGraph.Replication.Backup.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Backup.Taking;

/// <summary>Chooses the next member round-robin, and backs off exponentially between failed attempts.</summary>
internal sealed class MemberRotation(IPlatform platform, BackupOptions options)
{
    private const int DoublingsMax = 16;

    /// <summary>A member answers a request for the entries after this position with its applied index alone.</summary>
    private static readonly LogPosition BeyondEveryLog = new(long.MaxValue, Term: 1);

    private readonly Random _jitter = platform.Random.Get("backup.backoff");
    private int _next;
    private ulong? _cutAfter;

    /// <summary>Number of consecutive failed attempts.</summary>
    public int Failed { get; private set; }

    /// <summary>
    /// Consecutive failed attempts that end a call. After a member has reported a cut, they suffice to ask all others and then that member
    /// again, so that unavailable members cannot hide a gap.
    /// </summary>
    public int AttemptsMax => _cutAfter is null ? options.AttemptsMax : Math.Max(options.AttemptsMax, options.Addresses.Length);

    public NetworkAddress Next()
    {
        NetworkAddress address = options.Addresses[_next];
        _next = (_next + 1) % options.Addresses.Length;
        return address;
    }

    /// <summary>
    /// Makes the member that has applied the most the next one. A member that is cut off from the majority still serves backups, so that a
    /// cluster without a quorum can be saved, but it lacks the newer writes.
    /// </summary>
    /// <returns>That member's applied index; 0 if no member responds, or if there is only one.</returns>
    public async Task<ulong> ChooseNewestAsync(CancellationToken cancellationToken)
    {
        ulong newest = 0;
        for (int place = 0; place < options.Addresses.Length && options.Addresses.Length > 1; place++)
        {
            try
            {
                await using BackupSource source =
                    await BackupSource.ConnectAsync(platform, options, options.Addresses[place], cancellationToken);
                ulong applied = (await source.ReadEntriesAsync(BeyondEveryLog, cancellationToken)).Applied.Index;
                (newest, _next) = applied > newest ? (applied, place) : (newest, _next);
            }
            catch (SourceFailedException)
            {
                // The member is tried again in its turn, and its failure is reported then.
            }
        }

        return newest;
    }

    /// <summary>
    /// Whether a member cannot continue a backup that now ends at this index: it has compacted the next entry, or it has nothing newer
    /// although another member has compacted that entry.
    /// </summary>
    public bool CannotContinue(EntriesOutcome outcome, ulong end)
    {
        _cutAfter = outcome == EntriesOutcome.Cut ? end : _cutAfter;
        return _cutAfter == end;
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
