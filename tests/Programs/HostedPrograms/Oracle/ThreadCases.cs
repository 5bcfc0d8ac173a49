namespace SimGraph.HostedPrograms.Oracle;

internal static class ThreadCases
{
    public static void States()
    {
        using var release = new ManualResetEventSlim();
        var thread = new Thread(() => release.Wait()) { Name = "waiter" };
        Console.WriteLine($"new: {thread.ThreadState}, alive {thread.IsAlive}, background {thread.IsBackground}");
        Outcome.Print("join before the start", () => thread.Join(0));
        thread.Start();
        Outcome.Print("second start", thread.Start);
        thread.IsBackground = true;
        Console.WriteLine($"started: alive {thread.IsAlive}, background {thread.IsBackground}, joined {thread.Join(1)}");
        release.Set();
        thread.Join();
        Console.WriteLine($"ended: {thread.ThreadState}, alive {thread.IsAlive}");
        Outcome.Print("background after the end", () => thread.IsBackground);
        Outcome.Print("start after the end", thread.Start);
    }

    public static void Interrupt()
    {
        var thread = new Thread(static () => Outcome.Print("sleep", static () => Thread.Sleep(Timeout.Infinite)));
        thread.Start();
        thread.Interrupt();
        thread.Join();
    }

    public static void LocksBelongToThreads()
    {
        object monitor = new();
        using var mutex = new Mutex(initiallyOwned: true);
        using var readers = new ReaderWriterLockSlim();
        using var local = new ThreadLocal<int> { Value = 1 };
        Monitor.Enter(monitor);
        readers.EnterReadLock();
        var other = new Thread(() =>
        {
            Outcome.Print("enter", () => Monitor.TryEnter(monitor, 1));
            Outcome.Print("exit", () => Monitor.Exit(monitor));
            Outcome.Print("wait for the mutex", () => mutex.WaitOne(1));
            Outcome.Print("release the mutex", mutex.ReleaseMutex);
            Outcome.Print("write", () => readers.TryEnterWriteLock(1));
            Outcome.Print("end reading", readers.ExitReadLock);
            Outcome.Print("thread-local value", () => local.Value);
        });
        other.Start();
        other.Join();
        readers.ExitReadLock();
        Monitor.Exit(monitor);
        mutex.ReleaseMutex();
    }
}
