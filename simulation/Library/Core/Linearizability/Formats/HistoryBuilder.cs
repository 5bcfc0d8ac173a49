using System.Globalization;

namespace SimGraph.Simulation.Linearizability.Formats;

/// <summary>Pairs calls with their responses, line by line. The line number serves as the time.</summary>
internal sealed class HistoryBuilder<TAction>
{
    /// <summary>Far more than a check can handle; a larger file is treated as an error.</summary>
    private const int OperationsMax = 4_000_000;

    private readonly Dictionary<int, int> _open = [];
    private readonly List<Operation<TAction>?> _operations = [];

    /// <summary>True before the first call.</summary>
    public bool IsEmpty => _operations.Count == 0;

    /// <summary>Records the start of an operation.</summary>
    /// <param name="line">The line number.</param>
    /// <param name="client">The client.</param>
    /// <param name="action">The request, with an unknown outcome.</param>
    public void Call(int line, int client, TAction action)
    {
        if (_open.TryGetValue(client, out int before))
        {
            throw new HistoryFormatException(
                line, $"client {client} begins an operation before that of line {_operations[before]!.CalledAt} has ended");
        }

        if (_operations.Count >= OperationsMax)
        {
            throw new HistoryFormatException(
                line, string.Create(CultureInfo.InvariantCulture, $"more than {OperationsMax:N0} operations"));
        }

        _open.Add(client, _operations.Count);
        _operations.Add(new Operation<TAction>(client, action, line, Operation<TAction>.Never));
    }

    /// <summary>Records the response to a client's open operation.</summary>
    /// <param name="line">The line number.</param>
    /// <param name="client">The client.</param>
    /// <param name="answered">Adds the response to the recorded request.</param>
    public void Return(int line, int client, Func<TAction, TAction> answered)
    {
        int number = Close(line, client);
        Operation<TAction> operation = _operations[number]!;
        _operations[number] = operation with { Action = answered(operation.Action), ReturnedAt = line };
    }

    /// <summary>Drops a client's open operation, which definitely did not take effect.</summary>
    public void Drop(int line, int client) => _operations[Close(line, client)] = null;

    /// <summary>Leaves the outcome of a client's open operation unknown. The client may start another operation.</summary>
    public void GiveUp(int line, int client) => Close(line, client);

    /// <summary>Returns the request of a client's open operation.</summary>
    public TAction Asked(int line, int client) =>
        _open.TryGetValue(client, out int number) ? _operations[number]!.Action : throw NothingOpen(line, client);

    /// <summary>
    /// Returns all operations that may have taken effect, in call order. Reads without a response carry no information and are omitted.
    /// </summary>
    public IReadOnlyList<Operation<TAction>> Build(Func<TAction, bool> isRead) =>
        [.. _operations.OfType<Operation<TAction>>().Where(operation => !operation.IsPending || !isRead(operation.Action))];

    private int Close(int line, int client) => _open.Remove(client, out int number) ? number : throw NothingOpen(line, client);

    private static HistoryFormatException NothingOpen(int line, int client) =>
        new(line, $"client {client} has no operation that could end");
}
