using System.Collections.Immutable;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Backup.Taking;

/// <summary>Chooses the next member round-robin, and backs off exponentially between failed attempts.</summary>
internal sealed class MemberRotation(IPlatform platform, BackupOptions options)
{
    private const int DoublingsMax = 16;

    private readonly Random _jitter = platform.Random.Get("backup.backoff");
    private readonly List<NetworkAddress> _cut = [];
    private readonly Dictionary<NetworkAddress, string> _failures = [];
    private int _next;
    private ulong _cutAfter;

    /// <summary>Number of consecutive failed attempts.</summary>
    public int Failed { get; private set; }

    /// <summary>Consecutive failed attempts that end a call. After a member has reported a cut, they suffice to ask all others.</summary>
    public int AttemptsMax => _cut.Count == 0 ? options.AttemptsMax : Math.Max(options.AttemptsMax, options.Addresses.Length);

    /// <summary>The next member, except for those that have discarded the entry after this index.</summary>
    public NetworkAddress Next(ulong end)
    {
        if (!IsCutAfter(end))
        {
            _cut.Clear();
        }

        while (true)
        {
            NetworkAddress address = options.Addresses[_next];
            _next = (_next + 1) % options.Addresses.Length;
            if (!_cut.Contains(address))
            {
                return address;
            }
        }
    }

    /// <summary>Makes the member that has applied the most the next one; for a backup of the whole log, the one with the newest.</summary>
    /// <returns>That member's last index; 0 if no member responds, or if there is only one.</returns>
    public async Task<ulong> ChooseNewestAsync(CancellationToken cancellationToken)
    {
        (ulong Term, ulong Index) newest = default;
        for (int place = 0; place < options.Addresses.Length && options.Addresses.Length > 1; place++)
        {
            try
            {
                await using BackupSource source =
                    await BackupSource.ConnectAsync(platform, options, options.Addresses[place], cancellationToken);
                LogPosition last = await (options.SavesWholeLog
                    ? source.ReadLogEndAsync(cancellationToken)
                    : source.ReadAppliedAsync(cancellationToken));

                // As in an election, a long log of an old term lacks what a later leader has committed.
                (ulong Term, ulong Index) rank = (options.SavesWholeLog ? last.Term : 0, last.Index);
                (newest, _next) = rank.CompareTo(newest) > 0 ? (rank, place) : (newest, _next);
            }
            catch (SourceFailedException)
            {
                // The member is tried again in its turn, and its failure is reported then.
            }
        }

        return newest.Index;
    }

    /// <summary>Whether some member has discarded the entry after this index.</summary>
    public bool IsCutAfter(ulong end) => _cut.Count > 0 && _cutAfter == end;

    /// <summary>Records that a member has discarded the entry after this index. Returns whether all members have.</summary>
    public bool RecordCut(NetworkAddress member, ulong end)
    {
        if (!IsCutAfter(end))
        {
            _cut.Clear();
        }

        _cut.Add(member);
        _cutAfter = end;
        Succeeded();
        return options.Addresses.All(_cut.Contains);
    }

    public void RecordFailure(NetworkAddress member, string reason) => _failures[member] = reason;

    /// <summary>Only a member that has reported a cut is known to lack the entries, so the others are named.</summary>
    public BackupGapException Gap(string folder, LogPosition end)
    {
        ImmutableArray<NetworkAddress> unavailable = [.. options.Addresses.Except(_cut)];
        IEnumerable<string> reasons = unavailable.Select(member => $"{member} ({_failures.GetValueOrDefault(member, "not asked")})");
        string advice = unavailable.IsEmpty
            ? "Unless another member's log does, take a new one into a folder of its own, and continue it more often"
            : $"Repeat the command when these members serve, because they may have the entries: {string.Join(", ", reasons)}";
        return new BackupGapException(
            $"the backup in '{folder}' ends at entry {end.Index}, and no log of {string.Join(", ", _cut)} reaches back to there. {advice}")
        {
            Unavailable = unavailable,
        };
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
