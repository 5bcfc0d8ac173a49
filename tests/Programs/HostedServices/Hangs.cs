using System.Threading.Channels;

namespace SimGraph.HostedServices;

/// <summary>Programs that never end. The tests find the lines of the awaits by their comments.</summary>
internal static class Hangs
{
    public static async Task WaitForEverythingAsync()
    {
        using var gate = new SemaphoreSlim(2);
        await Task.Delay(1000);
        await Task.WhenAll(TakeAsync(gate), Task.Run(ReadAsync), IterateAsync()); // all
    }

#pragma warning disable VSTHRD002 // The synchronous wait is what the report must explain.
    public static void BlockOnTask() => ReadAsync().Wait();
#pragma warning restore VSTHRD002

    public static async Task ComputeAsync()
    {
        await Task.Delay(7000);
        Console.WriteLine(Collatz());
    }

    private static long Collatz()
    {
        long number = 27;
        while (number != 0)
        {
            number = number % 2 == 0 ? number / 2 : (3 * number) + 1;
        }

        return number;
    }

    private static async Task TakeAsync(SemaphoreSlim gate)
    {
        while (true)
        {
            await Task.Delay(1000);
            await gate.WaitAsync(); // semaphore
        }
    }

    private static async Task<int> ReadAsync() => await Channel.CreateUnbounded<int>().Reader.ReadAsync().ConfigureAwait(false); // channel

    private static async Task IterateAsync()
    {
        await foreach (int number in NumbersAsync()) // loop
        {
            Console.WriteLine(number);
        }
    }

    private static async IAsyncEnumerable<int> NumbersAsync()
    {
        yield return 1;
        yield return await new TaskCompletionSource<int>().Task; // source
    }
}
