// The method `explore` uses only fair strategies, and its failures are not shrunk. The command of --on-new runs again for a failure
// only if the session was killed meanwhile.
//
// A session writes the report of a failure as soon as that is new. It writes it again at its end if it has found a simpler run, or if the
// report is of another build.

using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Soak.Nightly.Commits;
using SimGraph.Soak.Nightly.Reports;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Nightly.Workers;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Nightly;

/// <summary>The steps of a session, each with its stored result. <see cref="LocalSchedule"/> or a fleet decides their order.</summary>
internal sealed class SoakSession(SessionPrograms programs, SoakState state, SoakOptions options, Terminal terminal) : IAsyncDisposable
{
    private static readonly TimeSpan CommandTimeout = TimeSpan.FromMinutes(5);

    private readonly Canary? _canary = Canary.Draw([.. programs.Scenarios.Where(options.Explores)], options);
    private readonly IsolatedRuns _runs = new(options);
    private readonly ScratchClone _clone = new(options, terminal.Error);

    /// <summary>The runs that this process has explained.</summary>
    private readonly HashSet<string> _explained = [];

    public SessionPrograms Programs => programs;

    /// <summary>The time that the session has used; null in a fleet, whose progress is in seeds.</summary>
    public Func<TimeSpan>? Elapsed { get; set; }

    /// <summary>The end of the line about a turn.</summary>
    public string Progress => Elapsed is null ? string.Empty : $"; {Quantity.Time(Elapsed())} of {Quantity.Time(options.Time)}";

    /// <summary>What to explore.</summary>
    /// <remarks>A Compose system gets only the profile of <c>host</c>, because its workload is written to outlast those faults.</remarks>
    public IEnumerable<Subject> Subjects => (
        from method in options.Methods
        from profile in method == Variant.Run && options.Compose is null ? [Profiles.Swarm, Profiles.Brutal] : new[] { Profiles.Swarm }
        from scenario in programs.Scenarios.Where(options.Explores)
        select new Subject(scenario.Name, profile, method)).Distinct();

    /// <summary>The <see cref="SoakFailure.ToTurn">run</see> of each failure that this session has not shown yet.</summary>
    public IEnumerable<Turn> Repetitions() => state.History.Failures()
        .Where(failure => !failure.Occurred && IsScenario(failure.Scenario))
        .Select(static failure => failure.ToTurn() with { Seeds = 1, IsRepetition = true });

    public async Task<TurnResult> RunTurnAsync(long number, Turn turn, CancellationToken cancellation)
    {
        TurnResult result = await _runs.ExploreAsync(turn, cancellation);
        Store(number, turn, result);
        return result;
    }

    /// <summary>Stores the result of a turn, and prints a line about it.</summary>
    public void Store(long number, Turn turn, TurnResult result)
    {
        state.Add(number, turn, result);
        string failed = result.Violations.Count == 0 ? "no violation"
            : $"violations: {string.Join(", ", result.Violations.Select(static group => $"{group.ToSignature()} ({group.Runs})"))}";
        string method = turn.Variant.Method == Variant.Run ? string.Empty : $", {turn.Variant.Method}";
        string subject = IsScenario(turn.Scenario) ? $"{turn.Scenario}, profile {turn.Profile}{method}" : $"{turn.Scenario}/{turn.Profile}";
        terminal.Out.WriteLine($"{subject}, seeds from {turn.FromSeed}: {Quantity.Count(result.Runs, "run")}, {failed}{Progress}");
    }

    /// <summary>Tries the planted defect, unless that is done.</summary>
    public async Task RunCanaryAsync(CancellationToken cancellation)
    {
        if (_canary is not null && state.History.Canary() is null)
        {
            terminal.Out.WriteLine("Planting a defect in a clone, to see that the checks work");
            CanaryResult result = await _canary.RunAsync(_clone, _runs, cancellation);
            state.Add(result);
            terminal.Out.WriteLine(result.Description);
        }
    }

    /// <summary>A failure of this session that no worker has explained and announced; null if there is none.</summary>
    public SoakFailure? NextUndiagnosed() =>
        state.Read().Failures.FirstOrDefault(one => one is { Occurred: true, Diagnosis: null } && !options.Accepted.Includes(one));

    /// <summary>Explains, bisects and announces the failures that are not yet diagnosed. True if there were any.</summary>
    public async Task<bool> DiagnoseAsync(CancellationToken cancellation)
    {
        bool hasNew = false;
        while (NextUndiagnosed() is { } failure)
        {
            hasNew = true;
            terminal.Out.WriteLine($"New failure: {failure.Name} in {failure.Scenario}, seed {failure.Seed}");
            bool isScenario = IsScenario(failure.Scenario);
            _explained.Add(RunOf(failure));
            Diagnosis diagnosis = isScenario ? await _runs.ExplainAsync(failure, cancellation) : new Diagnosis(string.Empty);
            string origin = !isScenario && StoredTestRun.Of(failure) is null ? "Not bisected: --bisect covers only scenarios."
                : options.BisectTime is not { } time ? "Not bisected: see --bisect."
                : await new Bisection(failure, _clone, terminal.Out).RunAsync(options.Revision, time, cancellation);
            await AnnounceAsync(failure, diagnosis with { Origin = origin }, cancellation);

            // Last, so that a session that is killed before this point announces the failure when it continues.
            state.Add(failure, diagnosis with { Origin = origin });
        }

        return hasNew;
    }

    /// <summary>Explains again each failure whose report is out of date. Only after the last turn is its simplest run known.</summary>
    public async Task RenewReportsAsync(CancellationToken cancellation)
    {
        foreach (SoakFailure failure in state.Read().Failures.Where(one => options.IsFailedBy(one) && IsScenario(one.Scenario)))
        {
            bool hasSimplerRun = failure.Size?.IsBelow(failure.Diagnosis?.Size) is true;
            bool isCurrent = failure.Diagnosis is { IsOfThisBuild: true, NeedsEarlierRuns: false } && !hasSimplerRun;
            if (failure.Diagnosis is not { } old || isCurrent || !_explained.Add(RunOf(failure)))
            {
                continue;
            }

            terminal.Out.WriteLine($"Explaining {failure.Name} in {failure.Scenario} with its simplest run, seed {failure.Seed}");
            Diagnosis renewed = await _runs.ExplainAsync(failure, cancellation);

            // A run that can be shown is worth more than a simpler one that cannot.
            bool showsRun = old is { IsOfThisBuild: true, Size: not null };
            if (renewed.Size is not null || (renewed.NeedsEarlierRuns && !showsRun))
            {
                state.Renew(failure, renewed);
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _runs.DisposeAsync();
        _clone.Dispose();
    }

    private static string RunOf(SoakFailure failure) => $"{failure.Signature} {failure.ToTurn()}";

    // Otherwise it is a suite.
    private bool IsScenario(string name) => programs.Scenarios.Any(scenario => scenario.Name == name);

    private async Task AnnounceAsync(SoakFailure failure, Diagnosis diagnosis, CancellationToken cancellation)
    {
        if (options.OnNew is not { } line)
        {
            return;
        }

        string message = diagnosis.NeedsEarlierRuns ? diagnosis.Events : failure.Message;
        ChildCommand command = ChildCommand.Shell(line, Environment.CurrentDirectory, CommandTimeout) with
        {
            Environment = new Dictionary<string, string?>
            {
                ["SIMGRAPH_FAILURE"] = $"{failure.Scenario}: {failure.Name}",

                // Operating systems limit the length of a variable.
                ["SIMGRAPH_MESSAGE"] = SafeText.Of(message[..Math.Min(message.Length, 16_000)]),
                ["SIMGRAPH_ORIGIN"] = diagnosis.Origin,
                ["SIMGRAPH_REPRODUCE"] = diagnosis.NeedsEarlierRuns ? string.Empty
                    : new LocalCommands(programs.Scenarios, programs.Tests, options.Assembly).Of(failure),
            },
        };
        if (await ChildProcess.RunAsync(command, cancellation) is { Succeeded: false } result)
        {
            terminal.Error.WriteLine($"simgraph: the command of --on-new failed: {result.Explanation}");
        }
    }
}
