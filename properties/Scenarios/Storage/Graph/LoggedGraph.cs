// A graph store as in a replica, but without consensus. Each command is made durable in a write-ahead log, then applied to the tree in one
// batch with its log index. A restart replays the entries that the tree lacks. The log is truncated only up to the last entry that is
// durable in the tree.

using System.Buffers;
using System.Buffers.Binary;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Storage.Graph;

/// <summary>A log, a tree and the graph store on top of them. Calls must not overlap.</summary>
internal sealed class LoggedGraph
{
    private const ulong Term = 1;
    private const int ReadsMax = 4;

    // The workload has five names for indexes, of which one is long. Each can be defined and dropped, for nodes and for edges.
    private const int DefinitionBytesMax = 12 * GraphLimits.NameBytesMax;

    private readonly WriteAheadLog _log;
    private readonly WriteBatch _batch = new();
    private readonly IPlatform _platform;
    private readonly GraphPlan _plan;
    private readonly Promptness? _prompt;

    private LoggedGraph(IPlatform platform, GraphPlan plan, WriteAheadLog log, LsmTree tree, Promptness? prompt)
    {
        _plan = plan;
        _prompt = prompt;
        _platform = platform;
        _log = log;
        Tree = tree;
        Store = new GraphStore(tree, platform.Probes, plan.Limits ?? CommandLimits.Default);
    }

    /// <summary>The key under which the tree stores the last applied log index.</summary>
    public static ReadOnlySpan<byte> AppliedKey => "A"u8;

    public LsmTree Tree { get; }

    public GraphStore Store { get; }

    /// <summary>Index of the last command that was applied.</summary>
    public ulong Applied { get; private set; }

    /// <summary>Index of the last command that was passed to the log.</summary>
    public ulong Logged { get; private set; }

    public static async Task<LoggedGraph> OpenAsync(
        IPlatform platform, TaskScope scope, GraphPlan plan, CancellationToken stop, Promptness? prompt = null)
    {
        WriteAheadLog log;
        LsmTree? tree = null;
        try
        {
            log = await CallAsync(prompt, "opening the log", () => WriteAheadLog.OpenAsync(platform, scope, plan.Log, stop));
        }
        catch (LogCorruptException exception)
        {
            throw new StorageViolationException("graph.refused-to-open", exception.Message);
        }

        try
        {
            tree = await CallAsync(prompt, "opening the tree", () => LsmTree.OpenAsync(platform, scope, plan.Tree, stop));
            LoggedGraph graph = new(platform, plan, log, tree, prompt);
            await graph.RecoverAsync(stop);
            return graph;
        }
        catch (Exception exception)
        {
            await StopAsync(tree, log);
            if (exception is LsmCorruptException or GraphStoreCorruptException)
            {
                throw new StorageViolationException("graph.refused-to-open", exception.Message);
            }

            throw;
        }
    }

    /// <summary>Whether a disk fault or a stop explains the exception.</summary>
    public static bool IsExplained(Exception exception, CancellationToken stop) =>
        DiskFailures.Explain(exception) || (exception is OperationCanceledException && stop.IsCancellationRequested);

    /// <summary>Appends a command to the log. The command is durable when the task completes.</summary>
    public Task LogAsync(GraphCommand command)
    {
        ArrayBufferWriter<byte> payload = new();
        command.Encode(payload);
        return _log.AppendAsync(
            new LogBatch { Entries = [new LogEntry(++Logged, Term, LogEntryKind.Command, payload.WrittenMemory)] },
            Uninterrupted.Token);
    }

    /// <summary>Applies the next command, which must be durable.</summary>
    public async Task<GraphOutcome> ApplyAsync(GraphCommand command, CancellationToken stop)
    {
        ulong index = Applied + 1;
        GraphOutcome outcome = await (_plan.Limits is { } limits
            ? ApplyInPartsAsync(command, index, limits, stop)
            : CallAsync(_prompt, "applying", () => ApplyWholeAsync(command, index, stop)));
        Store.Applied();
        Applied = index;
        return outcome;
    }

    /// <summary>Truncates the log up to the last entry that is durable in the tree.</summary>
    public async Task TruncateAsync()
    {
        ulong durable = Tree.DurableSequence;
        if (durable > 0)
        {
            await _log.AppendAsync(new LogBatch { Start = new LogPosition(durable, Term) }, Uninterrupted.Token);
            await _log.TruncatePrefixAsync(durable, Uninterrupted.Token);
            _platform.Probes.Reachable("storage-graph.truncated");
        }
    }

    public Task StopAsync() => StopAsync(Tree, _log);

    private static Task StopAsync(LsmTree? tree, WriteAheadLog log) => OrderlyEnd.StopAsync(async () =>
    {
        if (tree is not null)
        {
            await tree.StopAsync();
        }

        await log.StopAsync();
    });

    private static Task<T> CallAsync<T>(Promptness? prompt, string what, Func<Task<T>> call) =>
        prompt is null ? call() : prompt.CallAsync(what, call);

    private static void PutPosition(WriteBatch batch, ulong index)
    {
        byte[] position = new byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64LittleEndian(position, index);
        batch.Put(AppliedKey, position);
    }

    /// <summary>A failed read has no effect and is retried.</summary>
    private async Task<GraphOutcome> ApplyWholeAsync(GraphCommand command, ulong index, CancellationToken stop)
    {
        GraphOutcome outcome;
        for (int i = 1; ; i++)
        {
            try
            {
                _batch.Clear();
                outcome = await Store.PrepareAsync(command, index, _batch, stop);
                break;
            }
            catch (DiskException) when (i < ReadsMax)
            {
                if (_batch.Count > 0)
                {
                    throw new StorageViolationException(
                        "graph.half-prepared", $"the read of command {index} failed, and left {_batch.Count} changes in the batch");
                }
            }
        }

        if (!outcome.IsApplied && _batch.Count > 0)
        {
            throw new StorageViolationException(
                "graph.half-refused", $"command {index} was refused ({outcome}), and left {_batch.Count} changes in the batch");
        }

        PutPosition(_batch, index);
        await Tree.ApplyAsync(_batch, index, stop);
        return outcome;
    }

    private async Task<GraphOutcome> ApplyInPartsAsync(GraphCommand command, ulong index, CommandLimits limits, CancellationToken stop)
    {
        SpillingBatch batch = Tree.CreateSpillingBatch();
        batch.Begin(index);
        try
        {
            GraphOutcome outcome = await CallAsync(_prompt, "preparing", () => Store.PrepareAsync(command, batch, stop).AsTask());
            CheckMemory(command, batch, limits);
            PutPosition(batch.Changes, index);

            // Not checked for promptness: a change of the manifest must become durable, or the state after a restart would be unknown.
            await batch.ApplyAsync(stop);
            return outcome;
        }
        finally
        {
            await batch.AbandonAsync();
        }
    }

    private void CheckMemory(GraphCommand command, SpillingBatch batch, CommandLimits limits)
    {
        int[] loaded = [.. Store.LoadedSizes];
        if (loaded.Length > 1 && loaded.Sum() > limits.LoadedBytesMax)
        {
            throw new StorageViolationException(
                "graph.unbounded-memory", $"{command} holds {loaded.Sum()} bytes of elements, and the limit is {limits.LoadedBytesMax}");
        }

        // The counters and the indexes' definitions follow the last spill. A step of an index build is bounded by its own limit.
        long allowed = _plan.Tree.BatchBytesMax + DefinitionBytesMax;
        if (batch.Changes.Bytes > allowed && command.Operations is not [BuildIndex])
        {
            throw new StorageViolationException(
                "graph.unbounded-memory", $"{command} holds a batch of {batch.Changes.Bytes} bytes, and the limit is {allowed}");
        }
    }

    private async Task RecoverAsync(CancellationToken stop)
    {
        LsmValue position = await CallAsync(_prompt, "loading the graph", async () =>
        {
            await Store.LoadAsync(stop);
            return await Tree.GetAsync(AppliedKey.ToArray(), null, stop);
        });
        Applied = position.Found ? BinaryPrimitives.ReadUInt64LittleEndian(position.Value.Span) : 0;
        if (Applied != Tree.LastSequence)
        {
            throw new StorageViolationException(
                "graph.position", $"the tree is at sequence {Tree.LastSequence}, but its stored position is {Applied}");
        }

        LogRecovery recovered = _log.Recovered;
        Logged = recovered.Start.Index + (ulong)recovered.Entries.Count;
        if (recovered.Start.Index > Applied || Logged < Applied)
        {
            throw new StorageViolationException(
                "graph.gap", $"the tree ends at {Applied}, but the log has the entries after {recovered.Start.Index}, up to {Logged}");
        }

        foreach (LogEntry entry in recovered.Entries)
        {
            if (entry.Index > Applied)
            {
                await ApplyAsync(GraphCommand.Decode(entry.Payload.Span), stop);
                _platform.Probes.Reachable("storage-graph.replayed");
            }
        }

        _log.ReleaseRecovered();
    }
}
