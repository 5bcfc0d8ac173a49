using System.Diagnostics;
using SimGraph.Hosting.Driver.Suites;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.TestSuites;

namespace SimGraph.Soak.Nightly.ExistingTests;

/// <summary>A session of <c>--tests</c>: known failures, and then campaigns of each assembly in turn, each with new seeds.</summary>
internal sealed class TestAssemblySchedule(SoakSession session, SoakState state, SoakOptions options, Terminal terminal)
{
    /// <summary>A killed session loses at most this much. Each campaign begins with a quiet run of all tests, so it must be long.</summary>
    private static readonly TimeSpan CampaignMax = TimeSpan.FromMinutes(10);

    /// <summary>Runs the seeds of a turn with the tests of another commit.</summary>
    /// <param name="failure">The failure to look for.</param>
    /// <param name="turn">The seeds.</param>
    /// <param name="paths">The values of <c>--tests</c>, in a clone.</param>
    /// <param name="cancellation">Cancels the build and the runs.</param>
    /// <exception cref="UsageException">The tests do not build, or cannot be listed.</exception>
    public static TurnResult RunInClone(SoakFailure failure, Turn turn, IEnumerable<string> paths, CancellationToken cancellation)
    {
        // A commit from before the test was added is good, but one whose project does not build proves nothing.
        var suites = BuiltSuites.Of(paths.Where(Path.Exists), Terminal.Of(TextWriter.Null, TextWriter.Null, false, cancellation));
        return Repeat(suites, failure, turn, cancellation) ?? (suites.Skipped is [var skipped, ..]
            ? throw new UsageException($"{skipped.Name}: {skipped.Reason}") : TurnResult.Empty);
    }

    /// <exception cref="UsageException">The tests do not build, or cannot be listed.</exception>
    public async Task RunAsync()
    {
        var suites = BuiltSuites.Of(options.Tests, terminal);
        TimeSpan before = state.Elapsed;
        var clock = Stopwatch.StartNew();
        foreach (SoakFailure failure in state.History.Failures().Where(static one => !one.Occurred))
        {
            Turn turn = failure.ToTurn() with { Seeds = 1, IsRepetition = true };
            if (Repeat(suites, failure, turn, terminal.Interrupted) is { } result)
            {
                session.Store(state.Turns, turn, result);
            }
        }

        var waiting = new Queue<BuiltSuites>(suites.Split());
        for (int unexplored = waiting.Count; waiting.Count > 0 && (unexplored > 0 || before + clock.Elapsed < options.Time); unexplored--)
        {
            long share = (options.Time - before - clock.Elapsed).Ticks / (unexplored > 0 ? unexplored : waiting.Count);
            BuiltSuites next = waiting.Dequeue();

            // A sweep has the same runs every time, so a session needs one, and must not cut it into campaigns.
            bool sweeps = options.InjectsFaults && unexplored > 0;
            if (Explore(next, new TimeSpan(Math.Clamp(share, 1, sweeps ? long.MaxValue : CampaignMax.Ticks)), sweeps) || sweeps)
            {
                waiting.Enqueue(next);
            }

            await session.DiagnoseAsync(terminal.Interrupted);
            state.Elapsed = before + clock.Elapsed;
        }

        state.End();
    }

    // Returns null if the failure belongs to none of the assemblies.
    private static TurnResult? Repeat(BuiltSuites suites, SoakFailure failure, Turn turn, CancellationToken cancellation)
    {
        if (StoredTestRun.Of(failure) is not { } run
            || suites.Assemblies.FirstOrDefault(one => StoredTestRun.ScenarioOf(one) == failure.Scenario) is not { } path)
        {
            return null;
        }

        using TestAssembly assembly = suites.Open(path, cancellation);
        return BuiltSuites.Checked(() => run.Repeat(failure, turn, assembly, cancellation), cancellation);
    }

    // Returns false if the campaign has ended early, because no run is left that could show anything.
    private bool Explore(BuiltSuites suite, TimeSpan time, bool sweeps)
    {
        string scenario = StoredTestRun.ScenarioOf(suite.Assemblies.Single());
        ulong seed = state.History.NextSeed(scenario, profile: null, options.FirstSeed, options.LastSeed);
        var early = new EarlyRecordings(options.Folder);
        var campaign = new SuiteOptions { FromSeed = seed, Time = time, Jobs = options.Jobs, Confirmations = 0, Found = early.Save };
        campaign = sweeps ? campaign with { InjectsFaults = true, Seeds = 0, Comparisons = TestPages.PagesMax } : campaign;
        SuiteReport report = suite.Explore(campaign, progress: null, terminal.Interrupted);

        // The findings of an interrupted campaign may lack their final rank.
        terminal.Interrupted.ThrowIfCancellationRequested();
        report = sweeps ? TestPages.Write(report, options.Folder, terminal.Out) : report;
        List<(Turn Turn, TurnResult Result)> turns = TestTurns.Of(report, scenario, seed);
        state.Add(turns);
        early.Remove();
        terminal.Out.WriteLine($"{scenario}, seeds from {seed}: {Quantity.Count(turns.Sum(static one => one.Result.Runs), "run")}, "
            + $"errors: {report.Findings.Count(static one => one.FailsCommand)}");
        SweepText.Lines(report).ForEach(terminal.Out.WriteLine);
        return report.Elapsed >= time;
    }
}
