using System.Diagnostics;

namespace PackageTrials;

/// <summary>Concurrent calls. Each must end in time, with success or an expected exception, and each worker must recover.</summary>
internal sealed class Trial(TimeSpan callTimeout, Func<Exception, bool> isExpected)
{
    public const int Workers = 4;
    private const int CallsPerWorker = 40;

    // Faults never end, but the server is up three quarters of the time, and TCP drops a dead connection within two minutes.
    private static readonly TimeSpan RecoveryTimeout = TimeSpan.FromMinutes(15);

    private int _successes;

    public async Task RunAsync(Func<Call, Task> operation)
    {
        await Task.WhenAll(Enumerable.Range(0, Workers).Select(worker => Task.Run(() => WorkAsync(worker, operation))));
        Console.WriteLine($"{_successes} of {Workers * CallsPerWorker} calls succeeded");
    }

    public async Task RepeatUntilSuccessAsync(string name, Func<Task> operation)
    {
        var time = Stopwatch.StartNew();
        while (await TryAsync(name, operation, CancellationToken.None) is { } failure)
        {
            if (time.Elapsed > RecoveryTimeout)
            {
                throw new NoRecoveryException($"{name} still fails after {RecoveryTimeout}: {failure.Message}", failure);
            }

            await Task.Delay(Random.Shared.Next(2000));
        }
    }

    private async Task WorkAsync(int worker, Func<Call, Task> operation)
    {
        int number = 0;
        while (number < CallsPerWorker)
        {
            using var cancellation = new CancellationTokenSource();
            if (Random.Shared.Next(3) == 0)
            {
                cancellation.CancelAfter(Random.Shared.Next(1 << Random.Shared.Next(11)));
            }

            var call = new Call(worker, number++, cancellation.Token);
            if (await TryAsync($"call {call.Id}", () => operation(call), call.Token) is null)
            {
                Interlocked.Increment(ref _successes);
            }

            if (Random.Shared.Next(3) == 0)
            {
                // Wait for the next full second, so that the workers' calls overlap.
                await Task.Delay(1000 - DateTime.UtcNow.Millisecond);
            }
        }

        await RepeatUntilSuccessAsync($"worker {worker}", () => operation(new Call(worker, number++, CancellationToken.None)));
    }

    private async Task<Exception?> TryAsync(string name, Func<Task> operation, CancellationToken token)
    {
        try
        {
            await Check.EndsWithinAsync(callTimeout, name, operation);
            return null;
        }
        catch (Exception failure) when ((failure is OperationCanceledException && token.IsCancellationRequested) || isExpected(failure))
        {
            return failure;
        }
    }

    private sealed class NoRecoveryException(string message, Exception last) : Exception(message, last);
}
