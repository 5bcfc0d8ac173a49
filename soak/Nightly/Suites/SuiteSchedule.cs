// For the database's stop properties, one seed stands for as many cases as that test runs in dotnet test. With --assembly, one seed is one
// schedule or plan.

using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Nightly.Suites;

/// <summary>Shares the suites' part of a session equally among their tests, and runs one process for each job.</summary>
internal sealed class SuiteSchedule(SoakSession session, SoakState state, SoakOptions options)
{
    /// <summary>The suites' part of the time until each test has had a turn, so that a short session reaches all of them.</summary>
    private const double FirstShare = 2.0 / 3;
    private const double LaterShare = 1.0 / 4;

    /// <summary>Starting a process takes as long as a small test.</summary>
    private const int TestsPerProcessMax = 6;
    private const int TurnsPerSession = 2_000;
    private static readonly TimeSpan TurnMax = TimeSpan.FromSeconds(10);

    private readonly List<Share> _shares = [];
    private readonly int _firstProcessor = Thread.GetCurrentProcessorId();
    private TimeSpan _used;

    /// <summary>Gives each chosen test its share.</summary>
    /// <exception cref="UsageException">A suite lacks a chosen test.</exception>
    public void Prepare(IReadOnlyList<SuiteProgram> programs)
    {
        foreach (IGrouping<TestSuite, SuiteChoice> choices in options.Suites.GroupBy(static choice => choice.Suite))
        {
            SuiteProgram program = programs.Single(one => one.Suite == choices.Key);
            string[] tests = [.. choices.SelectMany(program.TestsOf).Distinct()];
            _shares.AddRange(tests.Select((test, index) => new Share(
                program, test, state.History.TurnsOf(new Subject(choices.Key.Name, test, Variant.Run)) + ((double)index / tests.Length))));
        }
    }

    /// <summary>Whether the suites have had no more than their part of this time.</summary>
    public bool IsDue(TimeSpan elapsed) =>
        _used <= elapsed * (_shares.Exists(static share => share.IsNew) ? FirstShare : LaterShare);

    /// <summary>Repeats the last failed batch of each failure that this session has not shown yet.</summary>
    public async Task RepeatFailuresAsync(CancellationToken cancellation)
    {
        foreach (Turn turn in state.History.Failures().Where(static one => !one.Occurred).Select(static one => one.ToTurn()).Distinct())
        {
            if (_shares.Find(share => share.Program.Suite.Name == turn.Scenario && share.Test == turn.Profile) is { } chosen)
            {
                Store(await chosen.Program.RunAsync([turn with { IsRepetition = true }], _firstProcessor, cancellation));
            }
        }
    }

    /// <summary>Starts processes for this long, at least one for each job, and waits for all of them.</summary>
    public async Task ExploreAsync(TimeSpan time, SessionClock clock, CancellationToken cancellation)
    {
        TimeSpan begun = clock.Elapsed;
        clock.BeginTurn(nameof(SuiteSchedule), time);
        using var gate = new SemaphoreSlim(1);
        await Parallel.ForAsync(
            0, options.Jobs, new ParallelOptions { MaxDegreeOfParallelism = options.Jobs, CancellationToken = cancellation },
            async (job, token) =>
            {
                bool hasRun;
                do
                {
                    hasRun = await RunProcessAsync(_firstProcessor + job, gate, token);
                }
                while (hasRun && clock.Elapsed - begun < time);
            });
        clock.EndTurn();
        _used += clock.Elapsed - begun;
    }

    // Returns false if other jobs are running all tests. The gate protects the shares and the state.
    private async Task<bool> RunProcessAsync(int processor, SemaphoreSlim gate, CancellationToken cancellation)
    {
        Share[] shares;
        Turn[] turns;
        await gate.WaitAsync(cancellation);
        try
        {
            shares = Take();
            turns = Array.ConvertAll(shares, NextTurn);
        }
        finally
        {
            gate.Release();
        }

        if (shares.Length == 0)
        {
            return false;
        }

        List<(Turn Turn, TurnResult Result)> results = await shares[0].Program.RunAsync(turns, processor, cancellation);
        await gate.WaitAsync(cancellation);
        try
        {
            Store(results);
            Array.ForEach(shares, static share => share.IsRunning = false);
            foreach ((Turn turn, TurnResult result) in results)
            {
                // A test that fails at once has also used its turn.
                Array.Find(shares, share => share.Test == turn.Profile)!.Used += new[] { result.CpuTime, turn.Time!.Value }.Max();
            }
        }
        finally
        {
            gate.Release();
        }

        return true;
    }

    // The tests of one suite that have had the least time.
    private Share[] Take()
    {
        Share[] waiting = [.. _shares.Where(static share => !share.IsRunning).OrderBy(static share => (share.Used, share.Rank))];
        int count = Math.Clamp(_shares.Count / options.Jobs, 1, TestsPerProcessMax);
        Share[] taken = [.. waiting.Where(share => share.Program == waiting[0].Program && share.IsNew == waiting[0].IsNew).Take(count)];
        Array.ForEach(taken, static share => share.IsRunning = true);
        return taken;
    }

    private Turn NextTurn(Share share)
    {
        string suite = share.Program.Suite.Name;
        return new Turn(suite, share.Test, state.History.NextSeed(suite, share.Test, options.FirstSeed, options.LastSeed))
        {
            Time = new TimeSpan(Math.Clamp(options.Time.Ticks / TurnsPerSession, 1, TurnMax.Ticks)),
        };
    }

    private void Store(List<(Turn Turn, TurnResult Result)> results) =>
        results.ForEach(one => session.Store(state.Turns, one.Turn, one.Result));

    // The rank orders the first turns: tests that earlier sessions have not reached come first, and the suites alternate.
    private sealed class Share(SuiteProgram program, string test, double rank)
    {
        public SuiteProgram Program => program;

        public string Test => test;

        public double Rank => rank;

        public TimeSpan Used { get; set; }

        public bool IsNew => Used == TimeSpan.Zero;

        public bool IsRunning { get; set; }
    }
}
