namespace SimGraph.FlakyTests;

/// <summary>Tests whose orders are known. They pass, unless the variable FLAKY_SHOWS_ORDER makes each fail with its order.</summary>
[TestClass]
public sealed class Tiny
{
    private int _clock;

    [Test]
    public async Task Two_tasks_take_two_steps() => Show(await Task.WhenAll(Task.Run(Twice), Task.Run(Twice)));

    [Test]
    public async Task Three_tasks_take_one_step() => Show(await Task.WhenAll(Task.Run(Once), Task.Run(Once), Task.Run(Once)));

    [Test]
    public async Task Three_tasks_take_five_steps() => Show(await Task.WhenAll(Task.Run(Twice), Task.Run(Twice), Task.Run(Once)));

    // The tasks are a, b and c.
    private static void Show((int First, int Second)[] times)
    {
        var order = new SortedDictionary<int, char>();
        for (int task = 0; task < times.Length; task++)
        {
            order[times[task].First] = order[times[task].Second] = (char)('a' + task);
        }

        if (Environment.GetEnvironmentVariable("FLAKY_SHOWS_ORDER") is not null)
        {
            throw new InvalidOperationException($"<{string.Concat(order.Values)}>");
        }
    }

    private (int, int) Once()
    {
        int time = Interlocked.Increment(ref _clock);
        return (time, time);
    }

    private (int, int) Twice() => (Interlocked.Increment(ref _clock), Interlocked.Increment(ref _clock));
}
