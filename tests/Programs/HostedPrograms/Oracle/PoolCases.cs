namespace SimGraph.HostedPrograms.Oracle;

// These programs block on tasks on purpose, to show how the pool reacts.
#pragma warning disable VSTHRD002

internal static class PoolCases
{
    public static Task Worker() => Task.Run(static () =>
    {
        Thread thread = Thread.CurrentThread;
        ThreadPool.GetMaxThreads(out int max, out _);
        ThreadPool.GetAvailableThreads(out int available, out int ports);
        Console.WriteLine($"{thread.Name}: pool {thread.IsThreadPoolThread}, background {thread.IsBackground}");
        Console.WriteLine($"counted {ThreadPool.ThreadCount > 0}, busy {available < max}, {ports} ports");
    });

    public static void Limits() => WithSavedLimits(static () =>
    {
        ThreadPool.GetMinThreads(out int min, out int minPorts);
        ThreadPool.GetMaxThreads(out int max, out int maxPorts);
        Console.WriteLine($"one per processor {min == Environment.ProcessorCount}, {minPorts} port, at most {max} and {maxPorts}");
        (int Workers, int Ports)[] counts = [(-1, 1), (1, -1), (0, 0), (3, 1_001), (40_000, 1), (3, 2), (2, 2), (3, 1), (40_000, 40_000)];
        foreach ((int workers, int ports) in counts[..6])
        {
            Console.WriteLine($"minimum {workers}, {ports}: {(ThreadPool.SetMinThreads(workers, ports) ? Read() : "refused")}");
        }

        foreach ((int workers, int ports) in counts)
        {
            Console.WriteLine($"maximum {workers}, {ports}: {(ThreadPool.SetMaxThreads(workers, ports) ? Read() : "refused")}");
        }

        static string Read()
        {
            ThreadPool.GetMinThreads(out int min, out int minPorts);
            ThreadPool.GetMaxThreads(out int max, out int maxPorts);
            return $"{min} to {max}, {minPorts} to {maxPorts}";
        }
    });

    public static async Task WaitRunsLocalTasksInline()
    {
        // On a thread of its own, so that this case does not occupy the only worker.
        await Task.Factory.StartNew(
            static () => WithSavedLimits(static () =>
            {
                ThreadPool.SetMinThreads(1, 1);
                ThreadPool.SetMaxThreads(1, 1);
                Console.WriteLine(Task.Run(static () => Leaves(depth: 5)).Result);
            }),
            CancellationToken.None,
            TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously,
            TaskScheduler.Default);

        static int Leaves(int depth) =>
            depth == 0 ? 1 : Task.Run(() => Leaves(depth - 1)).Result + Task.Run(() => Leaves(depth - 1)).Result;
    }

    public static async Task BlockedWorkersAreReplaced()
    {
        int items = Environment.ProcessorCount + 2, started = 0;
        var all = new TaskCompletionSource();
        long completed = ThreadPool.CompletedWorkItemCount;
        await Task.WhenAll(Enumerable.Range(0, items).Select(_ => Task.Run(() =>
        {
            if (Interlocked.Increment(ref started) == items)
            {
                all.SetResult();
            }

            all.Task.Wait();
        })));
        Console.WriteLine($"enough threads {ThreadPool.ThreadCount >= items}");
        Console.WriteLine($"counted {SpinWait.SpinUntil(() => ThreadPool.CompletedWorkItemCount > completed, Timeout.Infinite)}");
    }

    private static void WithSavedLimits(Action action)
    {
        ThreadPool.GetMinThreads(out int min, out int minPorts);
        ThreadPool.GetMaxThreads(out int max, out int maxPorts);
        action();
        ThreadPool.SetMaxThreads(max, maxPorts);
        ThreadPool.SetMinThreads(min, minPorts);
    }
}
