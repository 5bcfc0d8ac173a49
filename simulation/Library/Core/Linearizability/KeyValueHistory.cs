using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability.Models;

namespace SimGraph.Simulation.Linearizability;

/// <summary>
/// Records the requests and responses of a key-value store's clients. <see cref="Check"/> fails the run if the store is not linearizable,
/// that is, if no order of the calls explains all responses. A key that was never written has the empty string as its value.
/// </summary>
/// <param name="world">The run's world.</param>
public sealed class KeyValueHistory(World world)
{
    // Limits in steps and bytes, not real time, so that the verdict is deterministic.
    private static readonly JudgeLimits Limits = new() { StepsMax = 1_000_000, MemoryBytesMax = 256L << 20 };
    private readonly List<Operation<KeyValueAction>?> _operations = [];
    private readonly Dictionary<string, int> _clients = new(StringComparer.Ordinal);
    private readonly HistoryTimes _times = new();
    private long _time;

    /// <summary>Performs and records a read. A failed read is not recorded.</summary>
    /// <param name="client">The client's name. A client makes one call at a time.</param>
    /// <param name="key">The key to read.</param>
    /// <param name="read">Makes the call.</param>
    public async Task<string> GetAsync(string client, string key, Func<Task<string>> read)
    {
        ArgumentNullException.ThrowIfNull(read);
        long calledAt = Tick();
        string text = await read();
        _operations.Add(
            new Operation<KeyValueAction>(
                NumberOf(client), new KeyValueAction(KeyValueActionKind.Get, key, text, Outcome.Done), calledAt, Tick()));
        return text;
    }

    /// <summary>
    /// Performs and records a write. A write that throws or never returns may take effect at any time after its call, or never.
    /// </summary>
    /// <param name="client">The client's name. A client makes one call at a time.</param>
    /// <param name="key">The key to write.</param>
    /// <param name="text">The new value.</param>
    /// <param name="write">Makes the call.</param>
    public async Task PutAsync(string client, string key, string text, Func<Task> write)
    {
        ArgumentNullException.ThrowIfNull(write);
        int place = BeginPut(client, key, text);
        await write();
        EndPut(place, isDone: true);
    }

    /// <summary>
    /// Like <see cref="PutAsync"/>, for a store that can refuse a write. It is a violation if a read returns a value that was only refused.
    /// </summary>
    /// <param name="client">The client's name. A client makes one call at a time.</param>
    /// <param name="key">The key to write.</param>
    /// <param name="text">The new value.</param>
    /// <param name="write">Makes the call. Returns false only if the store has answered that the write will never take effect.</param>
    /// <returns>The result of <paramref name="write"/>.</returns>
    public async Task<bool> TryPutAsync(string client, string key, string text, Func<Task<bool>> write)
    {
        ArgumentNullException.ThrowIfNull(write);
        int place = BeginPut(client, key, text);
        bool isDone = await write();
        EndPut(place, isDone);
        return isDone;
    }

    /// <summary>
    /// Fails the run with an explanation if the history is not linearizable. A history that exceeds the search limits is counted as
    /// <c>history.unknown</c>. A test is inconclusive if none of its histories is decided, or if none has a successful read.
    /// </summary>
    public void Check() =>
        HistoryJudge.Judge(world, new KeyValueModel(), Limits, [.. _operations.OfType<Operation<KeyValueAction>>()], _times, "call");

    private int BeginPut(string client, string key, string text)
    {
        var put = new KeyValueAction(KeyValueActionKind.Put, key, text, Outcome.Unknown);
        _operations.Add(new Operation<KeyValueAction>(NumberOf(client), put, Tick(), Operation<KeyValueAction>.Never));
        return _operations.Count - 1;
    }

    // A refused write leaves an empty place, because other calls hold the positions of theirs.
    private void EndPut(int place, bool isDone)
    {
        Operation<KeyValueAction> begun = _operations[place]!;
        _operations[place] = isDone ? begun with { Action = begun.Action with { Outcome = Outcome.Done }, ReturnedAt = Tick() } : null;
    }

    private long Tick() => _times.Mark(_time++, world);

    private int NumberOf(string client)
    {
        if (!_clients.TryGetValue(client, out int number))
        {
            number = _clients.Count;
            _clients.Add(client, number);
        }

        return number;
    }
}
