namespace SimGraph.Hosting.Driver.Suites.Trials;

/// <summary>The tests that wait for their quiet run.</summary>
internal sealed class FirstRuns
{
    private const double RecentYield = 0.25;

    private readonly Queue<SoloTrial> _aside;
    private Queue<SoloTrial> _waiting;

    /// <param name="tests">The tests.</param>
    /// <param name="patience">A test that was set aside before, and took at least this long, is set aside from the start.</param>
    public FirstRuns(SoloTrial[] tests, TimeSpan? patience)
    {
        Array.ForEach(tests, test => test.IsSlow = test.Memory.IsSlow && test.Memory.Cost >= patience);
        _aside = new(tests.Where(static test => test.IsSlow).OrderBy(static test => test.Memory.Cost));

        // Flaky tests come first, and then those that have waited longest, so that several short campaigns reach all of them.
        _waiting = new(tests.Where(static test => !test.IsSlow)
            .OrderBy(static test => (test.Memory.Yield < RecentYield, test.Memory.Campaign, test.Memory.Cost)));
    }

    public SoloTrial? Next() => _waiting.TryDequeue(out SoloTrial? test) ? test : null;

    public SoloTrial? NextAside() => _aside.TryDequeue(out SoloTrial? test) ? test : null;

    /// <summary>The other tests of its class are likely to be slow too, so they move to the end.</summary>
    public void SetAside(SoloTrial slow)
    {
        _aside.Enqueue(slow);
        _waiting = new(_waiting.OrderBy(test => test.Test.Class == slow.Test.Class));
    }
}
