// Runs count in the order of their cases, not of their completion, and none counts after a violation that ends the campaign. The report
// for a number of cases or an amount of work therefore does not depend on the number of threads or their speed.

namespace SimGraph.Simulation.Exploration;

/// <summary>Takes cases from a source, and passes their results to the fold and back to the source. Not thread-safe.</summary>
internal sealed class CaseQueue(ICaseSource source, CampaignFold fold, ExplorerOptions options)
{
    /// <summary>The number of runs that may complete ahead of an unfinished one.</summary>
    private const int PendingMax = 100_000;

    /// <summary>The same for each thread of a campaign with sweeps, whose runs leave much more data.</summary>
    private const int PendingPerJobMax = 256;

    private readonly int _pendingMax = options.Sweeps is null ? PendingMax : options.Jobs * PendingPerJobMax;
    private readonly LinkedList<CampaignRun> _pending = [];
    private readonly LinkedList<CampaignRun> _pendingDerived = [];
    private readonly Queue<CampaignRun> _unstarted = [];
    private long _left = options.Seeds ?? long.MaxValue;

    // Includes the runs that wait to be counted, so that no thread runs far beyond the budget while another has a slow run.
    private long _completedWork;

    public bool HasEnded => fold.Ended || fold.IsSpent;

    /// <summary>Returns null if no case can start now.</summary>
    public CampaignRun? Take()
    {
        if (_unstarted.TryDequeue(out CampaignRun? derived))
        {
            return derived;
        }

        if (_left == 0 || _completedWork >= options.Work || _pending.Count >= _pendingMax || source.Next() is not { } next)
        {
            return null;
        }

        _left--;
        return _pending.AddLast(new CampaignRun(next)).Value;
    }

    public void Complete(CampaignRun run, RunDigest digest)
    {
        run.Digest = digest;
        _completedWork += digest.Work;
        while (TakeCompleted() is { } next)
        {
            foreach (RunCase derived in Count(next))
            {
                _unstarted.Enqueue(_pendingDerived.AddLast(new CampaignRun(derived)).Value);
            }
        }
    }

    /// <summary>Counts the completed runs that wait for one that never started.</summary>
    public void Finish()
    {
        foreach (RunDigest run in _pendingDerived.Concat(_pending).Select(static run => run.Digest).OfType<RunDigest>())
        {
            fold.Count(run);
        }
    }

    private RunDigest? TakeCompleted()
    {
        CampaignRun? next = source.IsOrdered ? (_pendingDerived.First ?? _pending.First)?.Value
            : _pendingDerived.Concat(_pending).FirstOrDefault(static run => run.Digest is not null);
        if (next?.Digest is not null && !_pendingDerived.Remove(next))
        {
            _pending.Remove(next);
        }

        return next?.Digest;
    }

    private IReadOnlyList<RunCase> Count(RunDigest run)
    {
        if (HasEnded)
        {
            return [];
        }

        fold.Count(run);
        return run.Unfinished ? [] : source.Observe(run);
    }
}
