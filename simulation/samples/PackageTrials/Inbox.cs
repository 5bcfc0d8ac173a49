using System.Collections.Concurrent;

namespace PackageTrials;

/// <summary>Checks what a subscriber receives: each worker's messages unchanged, in order and at most once.</summary>
internal sealed class Inbox
{
    private readonly ConcurrentDictionary<string, (Call Call, int Connection, TaskCompletionSource Arrival)> _sent = new();
    private readonly int[] _next = new int[Trial.Workers];
    private int _connection;

    /// <summary>The server may still read from an abandoned connection, so its messages can arrive after later ones.</summary>
    public void OnConnectionLost() => Interlocked.Increment(ref _connection);

    /// <exception cref="TimeoutException">The message did not arrive within a second of being published.</exception>
    public async Task RoundTripAsync(Call call, Func<Task> publish)
    {
        var arrival = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _sent[call.Id] = (call, Volatile.Read(ref _connection), arrival);
        await publish();
        await arrival.Task.WaitAsync(TimeSpan.FromSeconds(1), call.Token);
    }

    public void Receive(string text)
    {
        string id = text.Split(':')[0];
        Check.That(_sent.TryRemove(id, out var sent), $"message {id} arrived twice, or was never sent");
        if (sent.Call is { } call)
        {
            Check.Equal(call.Text, text);
            bool isInOrder = Interlocked.Exchange(ref _next[call.Worker], call.Number + 1) <= call.Number;
            Check.That(isInOrder || sent.Connection != Volatile.Read(ref _connection), $"message {id} was overtaken");
            sent.Arrival.SetResult();
        }
    }
}
