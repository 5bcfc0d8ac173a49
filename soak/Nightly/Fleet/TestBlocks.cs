// With --faults, the routes of each assembly form eight blocks, and each block repeats the first runs of the tests. A machine lists the
// states of only its own routes, and keeps their recordings. An unfinished block is left to other machines within 30 seconds after
// --time.

using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Soak.Nightly.ExistingTests;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;

namespace SimGraph.Soak.Nightly.Fleet;

/// <summary>The routes of each test assembly, and then its seeds.</summary>
internal sealed class TestBlocks : IFleetWork
{
    // Each block repeats the first runs of all tests.
    private const int RouteBlocks = 8;

    private readonly TestAssemblySchedule _tests;
    private readonly BuiltSuites _suites;
    private readonly (BuiltSuites Suite, SuiteOptions Part)[] _blocks;

    public TestBlocks(TestAssemblySchedule tests, BuiltSuites suites, bool injectsFaults, IReadOnlyList<(ulong First, long Count)> seeds)
    {
        (_tests, _suites) = (tests, suites);

        // The numbers of the blocks would differ between machines.
        if (_suites.Skipped is [var skipped, ..])
        {
            throw new UsageException($"--postgres needs all projects of --tests, but {skipped.Name} is skipped: {skipped.Reason}");
        }

        var search = new SuiteOptions { InjectsFaults = true, OnlyTrials = true, FromSeed = seeds[0].First };
        SuiteOptions[] parts =
        [
            .. Enumerable.Range(1, injectsFaults ? RouteBlocks : 0)
                .Select(number => search with { RouteShard = new Shard(number, RouteBlocks).Includes }),
            .. seeds.Select(static range => new SuiteOptions { FromSeed = range.First, Seeds = range.Count }),
        ];
        BuiltSuites[] assemblies = [.. _suites.Split().OrderBy(static one => one.Assemblies.Single(), StringComparer.Ordinal)];
        _blocks = [.. parts.SelectMany(_ => assemblies, static (part, suite) => (suite, part))];
        Blocks = Array.ConvertAll(_blocks, static block => block.Part.OnlyTrials ? 0 : block.Part.Seeds!.Value);
    }

    public IReadOnlyList<long> Blocks { get; }

    /// <summary>The sweeps of this machine.</summary>
    public SuiteReport Swept
    {
        get => field.Search is not { } search ? field : field with
        {
            Search = search with { OfOtherShards = [.. search.OfOtherShards.Except(search.Coverage.Select(static one => one.Route))] },
        };
        private set;
    } = new([], [], TimeSpan.Zero);

    public Task RunAsync(int block, CancellationToken cancellation)
    {
        if (block == 0)
        {
            _tests.RepeatKnown(_suites, isShared: true);
        }

        SuiteReport report = _tests.Explore(_blocks[block].Suite, _blocks[block].Part, block, cancellation);
        Swept = report.Search is null ? Swept : Swept.Plus(report);
        return Task.CompletedTask;
    }
}
