namespace SimGraph.Hosting.Driver.Suites.Trials;

/// <summary>The tests that wait for their quiet run.</summary>
internal sealed class FirstRuns
{
    private const double RecentYield = 0.25;

    // A run that the time limit stops has no result for any of its tests.
    private const int SharingMax = 32;

    private readonly Queue<SoloTrial> _aside;
    private readonly HashSet<string?> _sharingGroups = [];
    private readonly HashSet<string> _sharingClasses = [];
    private readonly HashSet<SoloTrial> _alone = [];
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

    /// <summary>Returns null unless the next test probably shares its servers with other waiting tests.</summary>
    public SharedTrial? NextShared()
    {
        if (!_waiting.TryPeek(out SoloTrial? next) || _alone.Contains(next)
            || !(_sharingClasses.Contains(next.Test.Class) || _sharingGroups.Contains(next.Test.ParallelGroup)))
        {
            return null;
        }

        SoloTrial[] members =
        [
            .. _waiting.Except(_alone).Where(one => one.Test.Class == next.Test.Class || one.Test.ParallelGroup == next.Test.ParallelGroup)
                .GroupBy(static one => one.Test.Class).SelectMany(static same => same).Take(SharingMax),
        ];
        if (members is [_])
        {
            return null;
        }

        _waiting = new(_waiting.Except(members));
        return new SharedTrial(members);
    }

    /// <summary>Learns from the quiet run of a test whether its class and its collection have a fixture with servers.</summary>
    public void Observe(SoloTrial test)
    {
        if (test.Quiet is { PassedOnSharedServers: [_, ..] })
        {
            _sharingClasses.Add(test.Test.Class);
            _sharingGroups.Add(test.Test.ParallelGroup);
        }
    }

    public void RunAlone(SoloTrial test)
    {
        _alone.Add(test);
        _waiting.Enqueue(test);
    }

    public SoloTrial? NextAside() => _aside.TryDequeue(out SoloTrial? test) ? test : null;

    /// <summary>The other tests of its class are likely to be slow too, so they move to the end.</summary>
    public void SetAside(SoloTrial slow)
    {
        _aside.Enqueue(slow);
        _waiting = new(_waiting.OrderBy(test => test.Test.Class == slow.Test.Class));
    }
}
