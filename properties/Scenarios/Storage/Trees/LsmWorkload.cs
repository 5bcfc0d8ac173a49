// Crash tests of the LSM tree. The tree has no log, so the history of batches in the expectation stands in for its owner's log. The tree
// must open with at least the sequence that it reported durable, hold exactly the batches up to that sequence, and accept the later ones
// again. Batches are atomic; snapshots and cursors keep their view whatever happens meanwhile; no write is accepted after a failure; and an
// idle tree's files are bounded by its live data.

using System.Globalization;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Storage.Trees;

/// <summary>Batches, flushes, compactions and reads of a tree, with snapshots and cursors that stay open between them.</summary>
internal sealed partial class LsmWorkload(LsmPlan plan) : IStorageWorkload, IRotCheck
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan Impatience = TimeSpan.FromMilliseconds(20);
    private readonly WriteBatch _batch = new();
    private LsmReaders? _readers;
    private TreeExpectation _expectation = TreeExpectation.Nothing;
    private LsmTree? _tree;
    private bool _failed;

    // The content that a tree shows after failing during a replacement. Only a restart decides between the old and the new content.
    private TreeContent? _shown;

    public object CaptureExpectation()
    {
        if (_tree is { } tree && tree.DurableSequence > _expectation.Certain)
        {
            _expectation = _expectation with { Certain = tree.DurableSequence };
        }

        return _expectation;
    }

    public string Operations => string.Join("; ", plan.Operations);

    public string Describe() => $"tree with {plan}";

    public void Adopt(object expectation) => _expectation = (TreeExpectation)expectation;

    public async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        await using var scope = new TaskScope(platform.Tasks, "workload");
        using var prompt = new Promptness("lsm", platform, stop);
        LsmTree tree;
        try
        {
            tree = await prompt.CallAsync("opening", () => LsmRecovery.OpenAsync(platform, scope, plan.TreeOptions, stop));
        }
        catch (Exception exception) when (IsQuiet(exception, stop))
        {
            // The disk failed or a stop was requested during opening, so the expectation is unchanged.
            return;
        }

        _readers = new LsmReaders(tree);
        try
        {
            TreeMoment found = _expectation.Find(tree.DurableSequence);
            await _readers.TryAsync(() => TreeInspector.CheckAsync(tree, found.Content, null, stop));
            _expectation = _expectation.Found(found);
            _tree = tree;
            await PerformAsync(tree, platform, prompt, stop);
            if (!plan.StopsBusy && !_failed)
            {
                await _readers.ReleaseAsync();
                await new IdleTreeSpace(tree, platform, plan.TreeOptions).CheckAsync(_expectation, stop);
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // A stop was requested.
        }

        if (!plan.StopsBusy)
        {
            await _readers.ReleaseAsync();
        }

        await OrderlyEnd.StopAsync("lsm", tree.StopAsync, scope);
        await CheckStoppedAsync(tree);
        await _readers.ReleaseAsync();
        CheckReleased(tree);
    }

    public async Task CheckAsync(IPlatform platform, object expectation, CancellationToken stop)
    {
        try
        {
            await new LsmRecovery(plan.TreeOptions).CheckAsync(platform, (TreeExpectation)expectation, stop);
        }
        catch (LsmCorruptException exception)
        {
            throw new StorageViolationException("lsm.damaged", exception.Message);
        }
    }

    public Task<bool> CheckRottenAsync(IPlatform platform, object expectation, string path, CancellationToken stop) =>
        new LsmRecovery(plan.TreeOptions).CheckRottenAsync(platform, (TreeExpectation)expectation, path, stop);

    // True for a cancellation or a disk failure. Corruption is never expected, because durable data stays intact.
    private static bool IsQuiet(Exception exception, CancellationToken stop) =>
        (exception is LsmException && DiskFailures.Explain(exception))
            || (exception is OperationCanceledException && stop.IsCancellationRequested);

    /// <summary>Applies a batch of the history.</summary>
    internal static async Task ApplyAsync(LsmTree tree, WriteBatch batch, TreeMoment moment, CancellationToken stop)
    {
        TreeContent.Fill(batch, moment.Changes, moment.Sequence);
        await tree.ApplyAsync(batch, moment.Sequence, stop);
    }

    private async Task PerformAsync(LsmTree tree, IPlatform platform, Promptness prompt, CancellationToken stop)
    {
        // Replay the batches that the tree lost, as its owner would from its log.
        for (int i = 1; i < _expectation.History.Count && !_failed; i++)
        {
            if (!await prompt.CallAsync("applying again", () => TryApplyAsync(tree, _expectation.History[i], stop)))
            {
                return;
            }
        }

        foreach (LsmOperation operation in plan.Operations)
        {
            if (_failed || stop.IsCancellationRequested)
            {
                break;
            }

            await (operation.Kind == LsmOperationKind.Replace
                ? ReplaceAsync(tree, operation, prompt, stop)
                : prompt.CallAsync(operation.Kind, () => PerformAsync(tree, platform, operation, stop)));
        }

        if (_failed)
        {
            await CheckRefusesAsync(tree, stop);
        }
    }

    private async Task PerformAsync(LsmTree tree, IPlatform platform, LsmOperation operation, CancellationToken stop)
    {
        TreeContent now = _expectation.Last.Content;
        switch (operation.Kind)
        {
            case LsmOperationKind.Apply:
                await ApplyNewAsync(tree, operation, stop);
                break;
            case LsmOperationKind.MakeRoom:
                await MakeRoomAsync(tree, operation, stop);
                break;
            case LsmOperationKind.WaitForDurable:
                await WaitForDurableAsync(tree, platform, operation.Amount, stop);
                break;
            case LsmOperationKind.Flush:
                await FlushAsync(tree, platform, operation.Amount, stop);
                break;
            case LsmOperationKind.Compact:
                await CompactAsync(tree, platform, operation.Amount, stop);
                break;
            case LsmOperationKind.Get:
                await _readers!.TryAsync(async () =>
                {
                    await TreeInspector.CheckGetsAsync((key, token) => tree.GetAsync(key, null, token), now, stop);
                    await TreeInspector.CheckSeeksAsync(tree, now, stop);
                });
                break;
            case LsmOperationKind.Verify:
                await _readers!.TryAsync(() => VerifyAsync(tree, stop));
                break;
            default:
                await _readers!.PerformAsync(platform, operation, now, stop);
                break;
        }
    }

    // With a failing disk, other problems may be mere disk errors, so only damage counts.
    private static async Task VerifyAsync(LsmTree tree, CancellationToken stop)
    {
        LsmVerification verification = await tree.VerifyAsync(stop);
        if (verification.Problems.FirstOrDefault(static problem => problem.Contains("damaged", StringComparison.Ordinal)) is { } damage)
        {
            throw new StorageViolationException("lsm.tables-damaged", damage);
        }
    }

    private async Task ApplyNewAsync(LsmTree tree, LsmOperation operation, CancellationToken stop)
    {
        ulong sequence = _expectation.Last.Sequence + 1 + (ulong)operation.Amount;
        TreeExpectation before = _expectation;
        var moment = new TreeMoment(sequence, operation.Changes, before.Last.Content.After(operation.Changes, sequence));

        // Update the expectation before the call, because a flush may begin immediately.
        _expectation = before with { History = before.History.Add(moment) };
        if (!await TryApplyAsync(tree, moment, stop))
        {
            // The batch was not applied and must never appear.
            _expectation = _expectation with { History = before.History };
        }
    }

    // Room that was made for a batch must be available when the batch arrives, whatever happens to the disk.
    private async Task MakeRoomAsync(LsmTree tree, LsmOperation operation, CancellationToken stop)
    {
        const long BatchBytes = 8 << 10;
        try
        {
            await tree.MakeRoomAsync(BatchBytes, stop);
        }
        catch (LsmStalledException exception)
        {
            CheckStall(tree, exception);
            return;
        }
        catch (LsmFailedException)
        {
            _failed = true;
            return;
        }

        await ApplyNewAsync(tree, operation, stop);
    }

    // Half of the waits time out quickly, and the workload continues with the next operation.
    private static TimeSpan PatienceOf(int amount) => amount % 2 == 0 ? Patience : Impatience;

    // Waits only if some data is not durable yet, and starts a flush so that the wait can end.
    private async Task WaitForDurableAsync(LsmTree tree, IPlatform platform, int amount, CancellationToken stop)
    {
        ulong before = tree.DurableSequence;
        if (before == tree.LastSequence)
        {
            return;
        }

        using Deadline deadline = Deadline.After(platform.Clock, PatienceOf(amount), stop);
        try
        {
            Task<ulong> waiting = tree.WaitForDurableAsync(before, deadline.Token).AsTask();
            await Join.AllAsync([waiting, tree.FlushAsync(deadline.Token)]);
            ulong durable = await waiting;
            if (durable <= before)
            {
                throw new StorageViolationException("lsm.waited-for-nothing", $"a wait for more than {before} returned {durable}");
            }
        }
        catch (OperationCanceledException) when (deadline.Token.IsCancellationRequested)
        {
            // The disk took longer than the timeout.
        }
        catch (LsmException exception) when (exception is not LsmCorruptException)
        {
            _failed |= exception is LsmFailedException;
        }
    }

    private async Task ReplaceAsync(LsmTree tree, LsmOperation operation, Promptness prompt, CancellationToken stop)
    {
        TreeContent before = _expectation.Last.Content;
        ulong sequence = _expectation.Last.Sequence + 1 + (ulong)operation.Amount;
        BatchEntry[] changes = TreeReplacing.ChangesOf(operation);
        var next = new TreeMoment(sequence, changes, _expectation.Last.Content.After(changes, sequence));
        try
        {
            await TreeReplacing.RunAsync(
                tree, next, abandons: operation.Amount % 4 == 0,
                () => _expectation = _expectation with { History = _expectation.History.Add(next) }, prompt, stop);
        }
        catch (LsmException exception) when (DiskFailures.Explain(exception))
        {
            // An unfinished replacement is discarded; if the last step fails, the tree has failed.
            _failed |= exception is LsmFailedException;
            _shown = _failed ? before : null;
            return;
        }

        if (_expectation.Last == next)
        {
            _readers!.ForgetSnapshots();
            if (tree.DurableSequence < sequence)
            {
                throw new StorageViolationException(
                    "lsm.replaced-not-durable", $"everything was replaced at {sequence}, but only {tree.DurableSequence} is durable");
            }
        }
    }

    private async Task<bool> TryApplyAsync(LsmTree tree, TreeMoment moment, CancellationToken stop)
    {
        try
        {
            await ApplyAsync(tree, _batch, moment, stop);
            return true;
        }
        catch (LsmStalledException exception)
        {
            CheckStall(tree, exception);
            return false;
        }
        catch (LsmFailedException)
        {
            _failed = true;
            return false;
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return false;
        }
    }

    private async Task FlushAsync(LsmTree tree, IPlatform platform, int amount, CancellationToken stop)
    {
        ulong last = tree.LastSequence;
        using Deadline deadline = Deadline.After(platform.Clock, PatienceOf(amount), stop);
        try
        {
            await tree.FlushAsync(deadline.Token);
        }
        catch (OperationCanceledException) when (deadline.Token.IsCancellationRequested)
        {
            return;
        }
        catch (LsmStalledException exception)
        {
            CheckStall(tree, exception);
            return;
        }
        catch (LsmFailedException)
        {
            _failed = true;
            return;
        }

        if (tree.DurableSequence < last)
        {
            throw new StorageViolationException(
                "lsm.flush-left-behind",
                string.Create(CultureInfo.InvariantCulture, $"a flush returned, but only {tree.DurableSequence} of {last} is durable"));
        }
    }

    private async Task CompactAsync(LsmTree tree, IPlatform platform, int amount, CancellationToken stop)
    {
        LsmRange range = amount < 3
            ? LsmRange.All
            : new LsmRange(
                TreeKeys.BytesOf(TreeKeys.Of(amount * 5)),
                amount == 7 ? null : (ReadOnlyMemory<byte>?)TreeKeys.BytesOf(TreeKeys.Of(amount * 7)));
        ulong last = tree.LastSequence;
        using Deadline deadline = Deadline.After(platform.Clock, PatienceOf(amount), stop);
        try
        {
            await tree.CompactAsync(range, deadline.Token);
            CheckCompacted(tree, range, last);
        }
        catch (OperationCanceledException) when (deadline.Token.IsCancellationRequested)
        {
            // The disk took longer than the timeout.
        }
        catch (LsmException exception) when (exception is not LsmCorruptException)
        {
            LsmReaders.CheckNotDamaged(exception);
            _failed |= exception is LsmFailedException;
        }
    }
}
