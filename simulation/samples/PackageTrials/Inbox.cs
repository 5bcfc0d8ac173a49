using System.Collections.Concurrent;

namespace PackageTrials;

/// <summary>Checks what a subscriber receives: each worker's messages unchanged, in order and at most once.</summary>
internal sealed class Inbox
{
    private readonly ConcurrentDictionary<string, (Call Call, TaskCompletionSource Arrival)> _sent = new();
    private readonly int[] _next = new int[Trial.Workers];

    /// <exception cref="TimeoutException">The message did not arrive within a second of being published.</exception>
    public async Task RoundTripAsync(Call call, Func<Task> publish)
    {
        var arrival = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _sent[call.Id] = (call, arrival);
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
            Check.That(Interlocked.Exchange(ref _next[call.Worker], call.Number + 1) <= call.Number, $"message {id} was overtaken");
            sent.Arrival.SetResult();
        }
    }
}
