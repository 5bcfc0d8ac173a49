namespace SimGraph.FlakyTests;

/// <summary>
/// Lost updates that need a preemption at a place where seeds do not switch threads. The two steps overlap only if the variable
/// FLAKY_SHOWS_ORDER is set, because every other campaign would report them as data races.
/// </summary>
[TestClass]
public sealed class Indirect
{
    // Each test has its own field, because NUnit runs all tests of a class on one instance.
    private int _count;
    private int _referenced;
    private Counter _counter;
    private Counter _volatileCounter;

    private static bool Overlaps => Environment.GetEnvironmentVariable("FLAKY_SHOWS_ORDER") is not null;

    [Test]
    public Task Reference() => TwiceAsync(() => Increment(ref _referenced), () => _referenced);

    [Test]
    public Task Field_of_a_struct() => TwiceAsync(() => _counter.Increment(), () => _counter.Sum);

    [Test]
    public Task Volatile_field_of_a_struct() => TwiceAsync(() => _volatileCounter.IncrementVolatile(), () => _volatileCounter.Sum);

    [Test]
    public Task Span()
    {
        int[] counts = [0];
        return TwiceAsync(() => Increment(counts.AsSpan()), () => counts[0]);
    }

    [Test]
    public Task Matrix()
    {
        int[,] counts = new int[1, 1];
        return TwiceAsync(() => Increment(counts), () => counts[0, 0]);
    }

    [Test]
    public async Task Semaphore()
    {
        using var permits = new SemaphoreSlim(0);
        await TwiceAsync(() => ReleaseOnce(permits), () => permits.CurrentCount + 1);
    }

    [Test]
    public async Task Timer_that_is_due_at_once()
    {
        var fired = new TaskCompletionSource();
        void Fire(object? state)
        {
            _count++;
            fired.SetResult();
        }

        await using var timer = new Timer(Fire, null, dueTime: 0, Timeout.Infinite);
        if (!Overlaps)
        {
            await fired.Task;
        }

        _count++;
        await fired.Task;
        ExpectTwo(_count);
    }

    private static async Task TwiceAsync(Action step, Func<int> count)
    {
        var first = Task.Run(step);
        if (!Overlaps)
        {
            await first;
        }

        await Task.WhenAll(first, Task.Run(step));
        ExpectTwo(count());
    }

    private static void ExpectTwo(int count)
    {
        if (count != 2)
        {
            throw new InvalidOperationException("the steps have overlapped");
        }
    }

    private static void Increment(ref int count) => count++;

    private static void Increment(Span<int> counts) => counts[0]++;

    private static void Increment(int[,] counts)
    {
        int count = counts[0, 0];
        counts[0, 0] = count + 1;
    }

    private static void ReleaseOnce(SemaphoreSlim permits)
    {
        if (permits.CurrentCount == 0)
        {
            permits.Release();
        }
    }

    private struct Counter
    {
        private int _plain;
        private volatile int _volatile;

        public readonly int Sum => _plain + _volatile;

        public void Increment() => _plain++;

        public void IncrementVolatile() => _volatile++;
    }
}
