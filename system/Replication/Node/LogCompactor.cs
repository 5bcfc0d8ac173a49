using SimGraph.Cluster.Consensus;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>Decides when the state is flushed, and discards the entries that it then includes. Used only by the event loop.</summary>
internal sealed class LogCompactor(ReplicaParts parts, LogPosition durable)
{
    private const int EarlyFlushEntries = 32;

    private readonly ConsensusCore _core = parts.Core;
    private readonly int _flushEntries = parts.Probes.Buggify("repl.early-snapshot")
        ? Math.Min(parts.Options.FlushEntries, EarlyFlushEntries) : parts.Options.FlushEntries;

    // A follower is silent while it installs a snapshot, and until a stalled transfer is detected and resumed.
    private readonly ulong _silentTicksMax =
        (ulong)((parts.Options.WriteLimit / parts.Options.TickInterval) + (parts.Options.SnapshotKeepLimit / parts.Options.TickInterval));

    private ulong _wantedStart;
    private Task _truncating = Task.CompletedTask;

    /// <summary>The position up to which the state is durable.</summary>
    public LogPosition Durable { get; private set; } = durable;

    public LogReaders Readers { get; } = new(parts.Clock, parts.Options.SnapshotKeepLimit);

    /// <summary>Reports that a snapshot has replaced the state and the log.</summary>
    public void Installed(LogPosition position) => Durable = position;

    public void FlushIfDue(in AppliedState applied)
    {
        if (parts.Flusher.IsDue(applied, Durable.Index, _flushEntries, _core.IsLogCrowded))
        {
            parts.Flusher.Begin(applied);
        }
    }

    /// <summary>
    /// Compacts the log up to the previous flush, not the latest, so that a slow follower can catch up without a snapshot. The entries
    /// that a follower needs after its snapshot are kept too, and those that a backup reads next. A crowded log is always compacted: up to
    /// the next backup's position, and further in the next turn if it is still crowded.
    /// </summary>
    public async Task CutLogAsync(CancellationToken cancellationToken)
    {
        // Segments are deleted in the background. A failed deletion ends the loop in its next turn.
        await (_truncating.IsCompleted ? _truncating : Task.CompletedTask);
        bool hasFlushed = false;
        if (parts.Flusher.TakeFlushed() is { } flushed && flushed.Index > Durable.Index)
        {
            hasFlushed = true;
            _wantedStart = parts.Probes.Buggify("repl.cut-log-at-snapshot") ? flushed.Index : Durable.Index;
            Durable = flushed;
            parts.Observer?.StateFlushed(flushed);
        }

        ulong start = ChooseStart(hasFlushed);
        if (start > _core.Start.Index && _core.TryGetCommittedTerm(start, out ulong term))
        {
            var cut = new LogPosition(start, term);
            await parts.Log.AppendAsync(new LogBatch { Start = cut }, cancellationToken);
            _core.CompactTo(cut);
            await _truncating;
            _truncating = parts.Log.TruncatePrefixAsync(cut.Index, cancellationToken);
        }
    }

    private ulong ChooseStart(bool hasFlushed)
    {
        if (_core.IsLogCrowded && Durable.Index > _core.Start.Index)
        {
            parts.Probes.Reachable("repl.cut-crowded-log");
            return Math.Min(Durable.Index, Readers.LowestFrom(_core.Start.Index + 1));
        }

        if (_wantedStart <= _core.Start.Index)
        {
            return _wantedStart;
        }

        ulong needed = Math.Min(_core.IndexNeededForCatchUp(_silentTicksMax) ?? ulong.MaxValue, Readers.LowestFrom(_core.Start.Index));
        if (needed >= _wantedStart)
        {
            return _wantedStart;
        }

        // Each cut is a write to the log, so it does not follow every acknowledgement.
        if (!hasFlushed)
        {
            return _core.Start.Index;
        }

        parts.Probes.Reachable("repl.log-kept-for-follower");
        return needed;
    }
}
