// A known error that does not repeat gets the check of `repro`. After "still fails" or "cannot tell", no number of clean runs makes it
// fixed. The checks of flaky tests get half of the session, and at most an hour; if that is too short, or the failure too rare, the clean
// runs decide. Margins and data races are reported, but not stored. A shard has its part of the seeds and the routes, but all tests.

using System.Diagnostics;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Fixes;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.TestSuites;
using SimGraph.Soak.TestSuites.Pages;

namespace SimGraph.Soak.Nightly.ExistingTests;

/// <summary>A session of <c>--tests</c>: known failures, and then campaigns of each assembly in turn, each with new seeds.</summary>
internal sealed class TestAssemblySchedule(SoakSession session, SoakState state, SoakOptions options, Terminal terminal)
{
    /// <summary>A killed session loses at most this much. Each campaign begins with a quiet run of all tests, so it must be long.</summary>
    private static readonly TimeSpan CampaignMax = TimeSpan.FromMinutes(10);

    /// <summary>The seeds that check whether flaky tests are fixed get half of a session, and at most this much.</summary>
    private static readonly TimeSpan ChecksMax = TimeSpan.FromHours(1);

    /// <summary>Runs the seeds of a turn with the tests of another commit.</summary>
    /// <param name="failure">The failure to look for.</param>
    /// <param name="turn">The seeds.</param>
    /// <param name="options">The options of the session.</param>
    /// <param name="folder">The folder of a clone that corresponds to the current one.</param>
    /// <param name="cancellation">Cancels the build and the runs.</param>
    /// <exception cref="UsageException">The tests do not build, or cannot be listed.</exception>
    public static TurnResult RunInClone(SoakFailure failure, Turn turn, SoakOptions options, string folder, CancellationToken cancellation)
    {
        // A commit from before the test was added is good, but one whose project does not build proves nothing.
        IEnumerable<string> paths = options.Tests.Select(path => Path.Join(folder, path)).Where(Path.Exists);
        var setup = new SuiteSetup { Compose = [.. options.ComposeFiles.Select(file => Path.Join(folder, file))] };
        var suites = BuiltSuites.Of(paths, Terminal.Of(TextWriter.Null, TextWriter.Null, false, cancellation), setup);
        if (AssemblyOf(failure, suites) is not { } path)
        {
            return suites.Skipped is [var skipped, ..] ? throw new UsageException($"{skipped.Name}: {skipped.Reason}") : TurnResult.Empty;
        }

        using TestAssembly assembly = suites.Open(path, cancellation);
        return BuiltSuites.Checked(() => RepetitionOf(failure, assembly, options).Repeat(turn, cancellation), cancellation);
    }

    /// <summary>Returns the reports of the first campaign of each assembly, which have the trials, with all findings.</summary>
    /// <exception cref="UsageException">The tests cannot be listed.</exception>
    public async Task<SuiteReport> RunAsync(BuiltSuites suites)
    {
        TimeSpan before = state.Elapsed;
        var clock = Stopwatch.StartNew();
        session.Elapsed = () => before + clock.Elapsed;
        RepeatKnown(suites, isShared: false);
        var first = new SuiteReport([], [], TimeSpan.Zero);
        var waiting = new Queue<BuiltSuites>(suites.Split());
        for (int unexplored = waiting.Count; waiting.Count > 0 && (unexplored > 0 || before + clock.Elapsed < options.Time); unexplored--)
        {
            long share = (options.Time - before - clock.Elapsed).Ticks / (unexplored > 0 ? unexplored : waiting.Count);
            BuiltSuites next = waiting.Dequeue();

            // A search has the same runs every time, so a session needs one, and must not cut it into campaigns.
            bool searches = options.InjectsFaults && unexplored > 0;
            var time = new TimeSpan(Math.Clamp(share, 1, searches ? long.MaxValue : CampaignMax.Ticks));
            SuiteReport report = Explore(next, time, searches);
            first = unexplored > 0 ? first.Plus(report) : first with
            {
                Findings = [.. first.Findings.UnionBy(report.Findings, static one => (one.Assembly, one.Test, one.Key))],
            };

            // A campaign ends early if no run is left that could show anything.
            if (report.Elapsed >= time || searches)
            {
                waiting.Enqueue(next);
            }

            await session.DiagnoseAsync(terminal.Interrupted);
            state.Elapsed = before + clock.Elapsed;
        }

        state.End();
        return SuiteBaseline.Apply(options.Baseline, first);
    }

    private static string? AssemblyOf(SoakFailure failure, BuiltSuites suites) => StoredTestRun.Of(failure) is null ? null
        : suites.Assemblies.FirstOrDefault(one => StoredTestRun.ScenarioOf(one) == failure.Scenario);

    private static TestRepetition RepetitionOf(SoakFailure failure, TestAssembly assembly, SoakOptions options) =>
        new(failure, StoredTestRun.Of(failure)!, assembly) { Baseline = options.Baseline, Jobs = options.Jobs };

    public void RepeatKnown(BuiltSuites suites, bool isShared)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(terminal.Interrupted);
        limit.CancelAfter(new TimeSpan(Math.Min(options.Time.Ticks / 2, ChecksMax.Ticks)));
        ILookup<string?, SoakFailure> known =
            state.History.Failures().Where(static one => !one.Occurred).ToLookup(failure => AssemblyOf(failure, suites));
        foreach (string path in suites.Assemblies.Where(known.Contains))
        {
            using TestAssembly assembly = suites.Open(path, terminal.Interrupted);
            foreach (SoakFailure failure in known[path])
            {
                Repeat(failure, assembly, suites, isShared ? SoakState.NumberOf($"{failure.Signature}") : state.Turns, limit.Token);
            }
        }
    }

    private void Repeat(SoakFailure failure, TestAssembly assembly, BuiltSuites suites, long number, CancellationToken limit)
    {
        Turn turn = failure.ToTurn() with { Seeds = 1, IsRepetition = true };
        TestRepetition repetition = RepetitionOf(failure, assembly, options);
        TurnResult result = BuiltSuites.Checked(() => repetition.Repeat(turn, terminal.Interrupted), terminal.Interrupted);
        try
        {
            if (result.Violations is [] && repetition.Answer is null && !failure.IsFixed)
            {
                limit.ThrowIfCancellationRequested();
                result = BuiltSuites.Checked(() => repetition.Check(limit, run => suites.CommandOf(assembly.Path, run)), limit);
            }
        }
        catch (OperationCanceledException) when (!terminal.Interrupted.IsCancellationRequested)
        {
            // Without an answer, the clean runs of the sessions add up.
        }

        session.Store(number, turn, result);
        if (!failure.IsFixed && repetition.Answer is { NeedsMoreRuns: false } answer)
        {
            state.Add(failure, new StoredAnswer(answer.State == FixState.Fixed, SafeText.Of(answer.ToString())));
        }
    }

    private SuiteReport Explore(BuiltSuites suite, TimeSpan time, bool searches)
    {
        string scenario = StoredTestRun.ScenarioOf(suite.Assemblies.Single());
        ulong seed = state.History.NextSeed(scenario, profile: null, options.FirstSeed, options.LastSeed);
        var part = new SuiteOptions { FromSeed = seed, Time = time, InjectsFaults = searches, RouteShard = options.Shard.Includes };
        return Explore(suite, part, block: null, terminal.Interrupted);
    }

    /// <summary>Runs a campaign of one assembly, and stores its results, in a fleet as a block.</summary>
    public SuiteReport Explore(BuiltSuites suite, SuiteOptions part, int? block, CancellationToken cancellation)
    {
        string scenario = StoredTestRun.ScenarioOf(suite.Assemblies.Single());
        (ulong seed, bool searches) = (part.FromSeed, part.InjectsFaults);
        var early = new EarlyRecordings(options.Folder);
        SuiteOptions campaign = part with { Jobs = options.Jobs, Confirmations = 0, Found = early.Save, Confirmed = early.Save };
        campaign = searches ? campaign with { Seeds = 0, Descriptions = ReportPage.ComparisonsMax } : campaign;
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellation, terminal.Interrupted);
        SuiteReport report = suite.Explore(campaign with { AcceptedTables = options.Baseline.Tables }, progress: null, either.Token);

        // The findings of an interrupted campaign may lack their final rank.
        either.Token.ThrowIfCancellationRequested();

        // The blocks of a fleet meet their premises together.
        report = report with { IsShard = block is null && report.Search is { OfOtherShards: not [] } };
        report = SuiteBaseline.Apply(options.Baseline, report);
        report = searches ? new FindingFiles(options.Folder).SaveRecordings(report, terminal.Out) : report;
        if (searches && report.Findings.FirstOrDefault(static one => !one.IsAccepted) is { } first)
        {
            // The campaigns of several assemblies and blocks share the folder.
            terminal.Out.WriteLine(TestText.Line($"Page: {ReportPage.Write(report, options.Folder, FindingFiles.NameOf(first))}"));
        }

        List<(Turn Turn, TurnResult Result)> turns = TestTurns.Of(report, scenario, seed);
        state.Add(turns, block);
        early.Remove();
        terminal.Out.WriteLine($"{scenario}, seeds from {seed}: {Quantity.Count(turns.Sum(static one => one.Result.Runs), "run")}, "
            + $"errors: {report.Findings.Count(static one => one.FailsCommand)}{session.Progress}");
        return report;
    }
}
