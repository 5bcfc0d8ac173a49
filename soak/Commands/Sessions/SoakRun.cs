using System.Data.Common;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Soak.Nightly;
using SimGraph.Soak.Nightly.Commits;
using SimGraph.Soak.Nightly.ExistingTests;
using SimGraph.Soak.Nightly.Fleet;
using SimGraph.Soak.Nightly.Reports;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.TestSuites;

namespace SimGraph.Soak.Commands.Sessions;

/// <summary>One command's part of a session. It ends with a report, also after Ctrl-C or the loss of its database.</summary>
internal sealed class SoakRun(SessionPrograms programs, SoakDatabase database, SoakOptions options, Terminal terminal)
{
    private const string Continues = "the same command continues the session";

    private SuiteReport _tests = new([], [], TimeSpan.Zero);

    /// <summary>Runs the session of a machine that works alone, or as a shard.</summary>
    /// <exception cref="DbException">The session cannot begin.</exception>
    public async Task<SoakReport> RunAloneAsync()
    {
        string work = $"{SessionWork.Describe(programs.Scenarios, options)} {options.FirstSeed} {options.Time}";
        var state = SoakState.BeginOrResume(database, options.Revision, programs.Build.Id, work);
        await using var session = new SoakSession(programs, state, options, terminal);
        return await ReportAsync(state, async () =>
        {
            if (programs.Tests is { } tests)
            {
                _tests = await new TestAssemblySchedule(session, state, options, terminal).RunAsync(tests);
            }
            else
            {
                await LocalSchedule.RunAsync(session, state, options, terminal);
            }

            return true;
        });
    }

    /// <summary>Runs a worker of a fleet.</summary>
    public async Task<SoakReport> RunInFleetAsync(FleetOptions fleet, Reconnection reconnection)
    {
        var campaign = new Campaign(fleet, SessionWork.Describe(programs.Scenarios, options));
        var state = new SoakState(database, campaign.SessionOf(programs.Build.Id), options.Revision, programs.Build.Id);
        await using var session = new SoakSession(programs, state, options, terminal);
        (ulong, long)[] seeds = [.. campaign.Ranges()];
        IFleetWork blocks = programs.Tests is not { } tests ? new ScenarioBlocks(session, seeds)
            : new TestBlocks(new(session, state, options, terminal), tests, options.InjectsFaults, seeds);
        await using var leases = new Leases(database, fleet);
        var worker = new FleetSchedule(session, state, leases, blocks, terminal);
        string[] others = [];
        SoakReport report = await ReportAsync(state, async () =>
        {
            try
            {
                Array.ForEach(OtherBuilds(state, campaign), terminal.Out.WriteLine);
                await worker.RunAsync(options.Time, reconnection);
                others = OtherBuilds(state, campaign);
                return worker.IsComplete;
            }
            finally
            {
                _tests = (blocks as TestBlocks)?.Swept ?? _tests;
            }
        });
        return report with { Exercised = [$"Campaign {fleet.Campaign}: {worker.Progress}.", .. others, .. report.Exercised] };
    }

    private string[] OtherBuilds(SoakState state, Campaign campaign) =>
    [
        .. state.History.BuildsOf(campaign.SessionPrefix).Where(build => build != programs.Build.Id).Select(build =>
            $"The campaign also has a session of build {build}. Its runs do not count for this build, {programs.Build.Id}."),
    ];

    /// <param name="state">The state of the session.</param>
    /// <param name="schedule">Returns whether the session is complete.</param>
    private async Task<SoakReport> ReportAsync(SoakState state, Func<Task<bool>> schedule)
    {
        string? unfinished;
        SessionResults results;
        try
        {
            unfinished = await RunAsync(state, schedule);
            results = state.ReadAll();
        }
        catch (DbException exception)
        {
            terminal.Error.WriteLine($"simgraph: the database failed: {exception.Message}; {Continues}");
            unfinished = $"the database failed ({exception.Message}), so this report has only what this machine knows; {Continues}";
            results = state.Known;
        }

        return new SoakReport(results, programs, options)
        {
            Unfinished = unfinished,
            Routes = _tests.Search?.Coverage ?? [],
            TestFindings = TestOutcome.FindingsOf(_tests),
            Exercised =
            [
                .. _tests.HasOnlyTrials ? [] : ExerciseText.Sentences(state.Counters),
                .. SessionWarnings.Sentences(state.Counters),
                .. _tests.BaselineNotes,
                .. RouteText.Lines(_tests).Append(RouteText.Incomplete(_tests)).OfType<string>(),
            ],
        };
    }

    // Returns why the session is incomplete, or null.
    private async Task<string?> RunAsync(SoakState state, Func<Task<bool>> schedule)
    {
        state.BeforeStoring = programs.Build.RequireUnchanged;
        if (options.IsChange)
        {
            state.MarkAsChange();
        }

        try
        {
            state.History.Ancestry = await Ancestry.LoadAsync([options.Revision, .. state.History.Revisions()], terminal.Interrupted);
            state.Read();
            return await schedule() ? null : Continues;
        }
        catch (OperationCanceledException) when (terminal.Interrupted.IsCancellationRequested)
        {
            return Continues;
        }
        catch (BuildChangedException changed)
        {
            return $"{changed.Message}, so later runs do not count for build {programs.Build.Id}";
        }
    }
}
