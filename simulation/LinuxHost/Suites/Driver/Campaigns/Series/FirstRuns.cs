// Under a time limit, a test whose first run takes more than about a twelfth of that time, and three times as long as the median of the
// others, is set aside, and tried again near the end. The next command begins with the flaky tests, and then with those that were not
// reached; SuiteMemory keeps them in ~/.cache/simgraph/tests. With --faults, spare time goes to flaky tests.

using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

/// <summary>The tests that wait for their first run. That run is quiet: it has seed 0, an ideal machine and no interruptions.</summary>
internal sealed class FirstRuns
{
    private const double RecentYield = 0.25;

    // A run that the time limit stops has no result for any of its tests.
    private const int SharingMax = 32;

    private readonly Queue<SoloSeries> _aside;
    private readonly HashSet<string?> _sharingGroups = [];
    private readonly HashSet<string> _sharingClasses = [];
    private readonly HashSet<SoloSeries> _alone = [];
    private readonly List<SoloSeries> _begun = [];
    private readonly Dictionary<SoloSeries, Action> _ended = [];
    private readonly SoloSeries[] _order;
    private readonly bool _isStable;
    private Queue<SoloSeries> _waiting;

    /// <param name="tests">The tests.</param>
    /// <param name="timeLimit">A test that was set aside before, and took at least this long, is set aside from the start.</param>
    /// <param name="isStable">
    /// Whether the same tests must share a run, in the same order, whatever the jobs and the memory. Their requests depend on that.
    /// </param>
    public FirstRuns(SoloSeries[] tests, TimeSpan? timeLimit, bool isStable)
    {
        _isStable = isStable;
        Array.ForEach(tests, test => test.IsSlow = test.Memory.IsSlow && test.Memory.Cost >= timeLimit);
        _aside = new(tests.Where(static test => test.IsSlow).OrderBy(static test => test.Memory.Cost));

        // Flaky tests come first, and then those that have waited longest, so that several short campaigns reach all of them.
        IEnumerable<SoloSeries> ordered = isStable ? ByGroups(tests)
            : tests.OrderBy(static test => (test.Memory.Yield < RecentYield, test.Memory.Campaign, test.Memory.Cost));
        _order = [.. ordered.Where(static test => !test.IsSlow)];
        _waiting = new(_order);
    }

    /// <summary>Whether every test has begun, except those that are set aside.</summary>
    public bool IsEmpty => _waiting.Count == 0;

    /// <summary>Returns the tests in the order of their first runs, up to the first whose result is still to come.</summary>
    public IEnumerable<SoloSeries> OrderBefore(IEnumerable<SeriesRun> running)
    {
        HashSet<TestMethod> busy = [.. running.Where(static run => !run.IsTrial).SelectMany(static run => run.Tests.Tests)];
        return _order.TakeWhile(test => !busy.Contains(test.Test));
    }

    public SoloSeries? Next()
    {
        if (!_waiting.TryPeek(out SoloSeries? test) || AwaitsMembers(test))
        {
            return null;
        }

        if (_isStable && !Shares(test) && !_alone.Contains(test))
        {
            _begun.Add(test);
        }

        return _waiting.Dequeue();
    }

    /// <summary>
    /// Counts a run once the runs of the earlier tests of its group have been counted. Those may show that, with a single worker, the test
    /// would have shared their run. Its own run is then discarded, so that the result does not depend on <c>--jobs</c>.
    /// </summary>
    /// <param name="test">The test whose quiet run has ended.</param>
    /// <param name="count">Counts its result, or sets it aside.</param>
    public void End(SoloSeries test, Action count)
    {
        if (!_begun.Contains(test))
        {
            count();
            return;
        }

        _ended[test] = count;
        while (_begun.Find(one => _ended.ContainsKey(one) && IsFirstOfGroup(one)) is { } next)
        {
            _begun.Remove(next);
            _ended.Remove(next, out Action? countNext);
            if (Shares(next))
            {
                next.Withdraw(number: 0, TimeSpan.Zero);
                _waiting = new(_order.Intersect(_waiting.Append(next)));
            }
            else
            {
                countNext!();
            }
        }
    }

    /// <summary>Returns null unless the next test probably shares its servers with other waiting tests.</summary>
    public SharedSeries? NextShared()
    {
        if (!_waiting.TryPeek(out SoloSeries? next) || !Shares(next) || AwaitsMembers(next))
        {
            return null;
        }

        SoloSeries[] members =
        [
            .. _waiting.Except(_alone).Where(one => AreRelated(one, next))
                .GroupBy(static one => one.Test.Class).SelectMany(static same => same).Take(SharingMax),
        ];
        if (members is [_])
        {
            return null;
        }

        _waiting = new(_waiting.Except(members));
        return new SharedSeries(members);
    }

    /// <summary>Learns from the quiet run of a test whether its class and its collection have a fixture with servers.</summary>
    public void Observe(SoloSeries test)
    {
        if (test.Quiet is { PassedOnSharedServers: [_, ..] })
        {
            _sharingClasses.Add(test.Test.Class);
            _sharingGroups.Add(test.Test.ParallelGroup);
        }
    }

    public void RunAlone(SoloSeries test)
    {
        _alone.Add(test);
        _waiting.Enqueue(test);
    }

    public SoloSeries? NextAside() => _aside.TryDequeue(out SoloSeries? test) ? test : null;

    /// <summary>The other tests of its class are likely to be slow too, so they move to the end.</summary>
    public void SetAside(SoloSeries slow)
    {
        _aside.Enqueue(slow);
        _waiting = new(_waiting.OrderBy(test => test.Test.Class == slow.Test.Class));
    }

    private static IEnumerable<SoloSeries> ByGroups(SoloSeries[] tests) => tests.GroupBy(static test => test.Test.Class)
        .GroupBy(static same => same.First().Test.ParallelGroup, static (_, classes) => classes.SelectMany(static same => same))
        .OrderBy(static related => related.Min(static test => test.Memory.Campaign))
        .SelectMany(static related => related);

    private static bool AreRelated(SoloSeries one, SoloSeries other) =>
        one.Test.Class == other.Test.Class || one.Test.ParallelGroup == other.Test.ParallelGroup;

    private bool IsFirstOfGroup(SoloSeries test) => _begun.Find(other => AreRelated(test, other)) == test;

    private bool Shares(SoloSeries test) =>
        !_alone.Contains(test) && (_sharingClasses.Contains(test.Test.Class) || _sharingGroups.Contains(test.Test.ParallelGroup));

    private bool AwaitsMembers(SoloSeries test) => Shares(test) && _begun.Exists(other => AreRelated(test, other));
}
