using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability.Models;

namespace SimGraph.Simulation.Linearizability;

/// <summary>
/// What the clients of a key-value store asked and were answered. <see cref="Check"/> fails the run if no order of the calls explains all
/// answers, that is if the store is not linearizable. A key that was never written has an empty text.
/// </summary>
/// <param name="world">The run's.</param>
public sealed class KeyValueHistory(World world)
{
    // Steps and bytes, so that the verdict is a function of the run.
    private static readonly CheckLimits Limits = new() { StepsMax = 1_000_000, MemoryBytesMax = 256L << 20 };
    private readonly List<Operation<KeyValueAction>> _operations = [];
    private readonly Dictionary<string, int> _clients = new(StringComparer.Ordinal);
    private long _time;

    /// <summary>Records a read. One that fails says nothing.</summary>
    /// <param name="client">Who reads; it has one call at a time.</param>
    /// <param name="key">What is read.</param>
    /// <param name="read">Makes the call.</param>
    public async Task<string> GetAsync(string client, string key, Func<Task<string>> read)
    {
        ArgumentNullException.ThrowIfNull(read);
        long calledAt = _time++;
        string text = await read();
        _operations.Add(
            new Operation<KeyValueAction>(
                NumberOf(client), new KeyValueAction(KeyValueActionKind.Get, key, text, Outcome.Done), calledAt, _time++));
        return text;
    }

    /// <summary>
    /// Records a write. One that fails with an exception, or never returns, may take effect at any time from its call on, or never.
    /// </summary>
    /// <param name="client">Who writes; it has one call at a time.</param>
    /// <param name="key">What is written.</param>
    /// <param name="text">The new text.</param>
    /// <param name="write">Makes the call.</param>
    public async Task PutAsync(string client, string key, string text, Func<Task> write)
    {
        ArgumentNullException.ThrowIfNull(write);
        int place = _operations.Count;
        _operations.Add(new Operation<KeyValueAction>(
            NumberOf(client), new KeyValueAction(KeyValueActionKind.Put, key, text, Outcome.Unknown), _time++,
            Operation<KeyValueAction>.Never));
        await write();
        _operations[place] = _operations[place] with
        {
            Action = _operations[place].Action with { Outcome = Outcome.Done },
            ReturnedAt = _time++,
        };
    }

    /// <summary>
    /// Fails the run with an explanation if the history is not linearizable. A history that is too hard to judge is counted as
    /// `history.unknown`.
    /// </summary>
    public void Check() => HistoryJudge.Judge(world, new KeyValueModel(), Limits, _operations, "call");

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
