namespace SimGraph.HostedPrograms.Oracle;

internal static class NamedMutexCases
{
    public static void ANameSharesOneMutexUntilAllHandlesAreClosed()
    {
        string name = $"simgraph-{Guid.NewGuid():N}";
        Console.WriteLine($"exists at first: {Mutex.TryOpenExisting(name, out _)}");
        using (var first = new Mutex(initiallyOwned: true, name, out bool isFirstNew))
        using (var second = new Mutex(initiallyOwned: true, $@"Local\{name}", out bool isSecondNew))
        using (var global = new Mutex(initiallyOwned: false, $@"Global\{name}", out bool isGlobalNew))
        {
            Console.WriteLine($"new: {isFirstNew} {isSecondNew} {isGlobalNew}");
            using var tried = new ManualResetEventSlim();
            var other = new Thread(() =>
            {
                using var opened = Mutex.OpenExisting(name);
                Console.WriteLine($"taken while owned: {opened.WaitOne(0)}");
                tried.Set();
                Console.WriteLine($"taken after the release: {opened.WaitOne()}");
                opened.ReleaseMutex();
            });
            other.Start();
            tried.Wait();
            first.Close();
            second.ReleaseMutex();
            other.Join();
        }

        Console.WriteLine($"exists at last: {Mutex.TryOpenExisting(name, out _)}");
        Outcome.Print("invalid name", () => new Mutex(initiallyOwned: false, $"{name}/part").Dispose());
    }
}
