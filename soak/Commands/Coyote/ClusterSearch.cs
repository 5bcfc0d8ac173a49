// `simgraph coyote` runs tests of the suite `coyote` as a soak session does, but keeps no file of state. Each job starts one process after
// the other, in which the tests get equal times. The start of a process and the first schedule of a test are extra.
//
// A schedule that has begun always finishes.

using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Nightly.Suites;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Commands.Coyote;

/// <summary>Explores Coyote tests for a given time, and counts the schedules and states of each subject.</summary>
internal sealed class ClusterSearch(SuiteProgram program, IReadOnlyList<ClusterSubject> subjects)
{
    /// <summary>Long enough to pay for the start of a process, and short enough that a long search soon reaches every test.</summary>
    private static readonly TimeSpan TurnMax = TimeSpan.FromSeconds(30);

    private readonly Lock _gate = new();
    private readonly string[] _tests = [.. subjects.SelectMany(static subject => subject.Tests)];
    private readonly Dictionary<string, TurnResult> _results = new(StringComparer.Ordinal);

    /// <summary>The results of a subject's tests so far, also after an interrupt.</summary>
    public TurnResult ResultOf(ClusterSubject subject) =>
        subject.Tests.Aggregate(TurnResult.Empty, (sum, test) => sum.Plus(ResultOf(test)));

    public TurnResult ResultOf(string test) => _results.GetValueOrDefault(test, TurnResult.Empty);

    /// <summary>Returns after this time. An interrupt kills the processes; after a failure, they finish but no other starts.</summary>
    /// <exception cref="UsageException">The program lacks a test.</exception>
    public async Task RunAsync(TimeSpan time, int jobs, ulong firstSeed, CancellationToken cancellation)
    {
        Array.ForEach(_tests, test => program.TestsOf(new SuiteChoice(program.Suite, test)));
        int processor = Thread.GetCurrentProcessorId();
        await Task.WhenAll(Enumerable.Range(0, jobs).Select(
            job => RunJobAsync(time, firstSeed + ((ulong)job << Shard.SeedBits), processor + job, cancellation)));
    }

    private async Task RunJobAsync(TimeSpan time, ulong firstSeed, int processor, CancellationToken cancellation)
    {
        // The processes get equal times, so that the last one is not too short to pay for its start.
        long processes = (long)(time / (TurnMax * _tests.Length)) + 1;
        var share = TimeSpan.FromMilliseconds((long)time.TotalMilliseconds / processes / _tests.Length);
        Dictionary<string, ulong> seeds = _tests.ToDictionary(static test => test, _ => firstSeed);
        bool hasFailure;
        do
        {
            Turn[] turns = Array.ConvertAll(_tests, test => new Turn(program.Suite.Name, test, seeds[test]) { Time = share });
            List<(Turn Turn, TurnResult Result)> results =
                await program.RunUntilInterruptedAsync(turns, processor, cutsBatches: true, cancellation);
            lock (_gate)
            {
                foreach ((Turn turn, TurnResult result) in results)
                {
                    seeds[turn.Profile] += (ulong)result.Runs;
                    _results[turn.Profile] = ResultOf(turn.Profile).Plus(result);
                }

                hasFailure = _results.Values.Any(static result => result.Violations.Count > 0);
            }
        }
        while (--processes > 0 && !hasFailure && !cancellation.IsCancellationRequested);
    }
}
