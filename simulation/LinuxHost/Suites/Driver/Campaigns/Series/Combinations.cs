using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

/// <summary>Plans the runs of several tests, from what their quiet runs have shown.</summary>
internal sealed class Combinations
{
    private const int ShufflesMax = 24;
    private const int SampleSize = 6;

    private readonly SoloSeries[] _runnable;
    private readonly SoloSeries[] _passing;
    private readonly long _runsMax;
    private readonly ulong _fromSeed;

    public Combinations(IEnumerable<SoloSeries> tests, SuiteOptions options)
    {
        _runnable = [.. tests.Where(static test => test.Quiet is { Verdict: not (TestVerdict.Skipped or TestVerdict.NotSimulated) })];

        // A run has one verdict, so a test that fails by itself would hide the failures of the others.
        _passing = Array.FindAll(_runnable, static test => !Fails(test) && test.Quiet!.Verdict != TestVerdict.CollectionRace);
        _runsMax = options.Seeds ?? long.MaxValue;
        _fromSeed = Math.Max(1, options.FromSeed);
        Fields = SharedField.Of(_passing);
    }

    public IReadOnlyList<SharedField> Fields { get; }

    public IEnumerable<PrerequisiteSeries> Prerequisites() =>
        _runnable.Where(Fails).Select(test => new PrerequisiteSeries(test.Test, CandidatesBefore(test)));

    /// <summary>
    /// Runs that vary the order of tests use seed 0, which interrupts no thread. So the order causes a failure, and not the schedule.
    /// </summary>
    public IEnumerable<CombinedSeries> Orders()
    {
        // The tests of a class can also share a fixture, a file or an environment variable.
        foreach (IGrouping<string, SoloSeries> members in _passing.Where(static test => !test.Test.IsOrdered)
            .GroupBy(static test => test.Test.Class))
        {
            // Cheap classes come first, because one order of an expensive class can take the time of all others.
            double seconds = members.Sum(static test => test.Elapsed.TotalSeconds);
            TestMethod[] tests = [.. members.Select(static test => test.Test)];
            long orders = Math.Min(_runsMax, Math.Min(ShufflesMax, tests.Length * (tests.Length - 1L)));
            yield return new CombinedSeries(orders, 1 / (1 + seconds), number => Shuffled(tests, number));
        }

        foreach (SharedField field in Fields)
        {
            TestMethod[] writers = Array.FindAll(field.Writers, static test => !test.IsOrdered);
            TestMethod[] users = Array.FindAll(field.Users, static test => !test.IsOrdered);
            if (writers.Length > 0 && users.Length > 1)
            {
                long orders = Math.Min(_runsMax, 2L * writers.Length * (1 + (users.Length / SampleSize)));
                yield return new CombinedSeries(orders, field.Weight, number => WritersFirst(writers, users, RandomAt(number)));
            }
        }
    }

    public IEnumerable<CombinedSeries> Pairs()
    {
        foreach (SharedField field in Fields)
        {
            IGrouping<string, TestMethod>[] writers = GroupsOf(field.Writers), users = GroupsOf(field.Users);
            if (writers.Length > 0 && users.Length > 1)
            {
                yield return new CombinedSeries(_runsMax, field.Weight, number => Pair(writers, users, number));
            }
        }
    }

    private static bool Fails(SoloSeries test) => FailureTally.IsVisible(test.Quiet!.Verdict);

    private static IGrouping<string, TestMethod>[] GroupsOf(TestMethod[] tests) =>
        [.. tests.Where(static test => test.ParallelGroup is not null).GroupBy(static test => test.ParallelGroup!)];

    private static TestRun WritersFirst(TestMethod[] writers, TestMethod[] users, Random random)
    {
        // With few writers in a run, it is unlikely that one of them restores what another has left.
        TestMethod[] first = [.. random.GetItems(writers, random.Next(1, 3)).Distinct()], others = [.. users.Except(first)];
        random.Shuffle(others);
        return new TestRun([.. first, .. others.Take(SampleSize)], TestRun.QuietSeed);
    }

    private TestMethod[][] CandidatesBefore(SoloSeries failing)
    {
        var read = failing.Quiet!.ReadFields.ToHashSet(StringComparer.Ordinal);
        SoloSeries[] classmates = Array.FindAll(_runnable, test => test.Test.Class == failing.Test.Class);
        ILookup<string, TestMethod> writers = _passing
            .SelectMany(test => test.Quiet!.WrittenFields.Where(read.Contains).Select(field => (field, test.Test)))
            .ToLookup(static write => write.field, static write => write.Test, StringComparer.Ordinal);
        TestMethod[][] candidates =
        [
            .. writers.OrderBy(static field => field.Count()).SelectMany(static field => field).Distinct().Take(SampleSize)
                .Select(static test => new[] { test }),
            [.. classmates.Intersect(_passing).Select(static test => test.Test)],
            [.. classmates.TakeWhile(test => test != failing).Select(static test => test.Test)],
        ];
        return Array.FindAll(candidates, static tests => tests.Length > 0);
    }

    /// <summary>Each odd order is the reverse of the one before, so two runs put every test before every other.</summary>
    private TestRun Shuffled(TestMethod[] tests, long number)
    {
        TestMethod[] order = [.. tests];
        RandomAt(number / 2).Shuffle(order);
        if (number % 2 == 1)
        {
            Array.Reverse(order);
        }

        return new TestRun(order, TestRun.QuietSeed);
    }

    /// <summary>
    /// Draws groups before tests, because the typical mistake is one small class outside the group of all other users of a field.
    /// Half of the pairs are two writers, since a test that sets a field depends on its value.
    /// </summary>
    private TestRun Pair(IGrouping<string, TestMethod>[] writers, IGrouping<string, TestMethod>[] users, long number)
    {
        Random random = RandomAt(number);
        T Draw<T>(IEnumerable<T> items) => items.ElementAt(random.Next(items.Count()));
        IGrouping<string, TestMethod> first = Draw(writers);
        IGrouping<string, TestMethod> second =
            Draw((writers.Length > 1 && number % 2 == 0 ? writers : users).Where(group => group.Key != first.Key));
        TestMethod[] pair = [Draw(first), Draw(second)];
        random.Shuffle(pair);
        return new TestRun(pair, unchecked(_fromSeed + (ulong)number)) { IsParallel = true };
    }

    // Random gives similar first values for neighboring seeds, so the number is scrambled.
    private Random RandomAt(long number)
    {
        ulong mixed = unchecked(((_fromSeed << 20) + (ulong)number) * 0x9E3779B97F4A7C15);
        return new Random((int)(unchecked((mixed ^ (mixed >> 32)) * 0xBF58476D1CE4E5B9) >> 33));
    }
}
