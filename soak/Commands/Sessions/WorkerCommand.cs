using System.Collections.Concurrent;
using System.CommandLine;
using System.Text.Json;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Simulation.Testing;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Nightly.Workers;
using SimGraph.Soak.Results;
using SimGraph.Soak.Scenarios;
using SimGraph.Soak.Startup;
using SimGraph.Soak.UserScenarios;

namespace SimGraph.Soak.Commands.Sessions;

/// <summary>The process that runs scenarios for <c>simgraph soak</c>. It ends with its standard input, also during a run.</summary>
internal static class WorkerCommand
{
    public const string Name = ChildTool.Worker;

    public static Command Create(IReadOnlyList<IScenario> scenarios, Terminal terminal)
    {
        Option<string?> assembly = new ScenarioArguments(scenarios).Assembly;
        var command = new Command(Name, "Runs scenarios for `soak`.") { assembly };
        command.Hidden = true;
        command.SetAction(parsed => Serve(
            parsed.GetValue(assembly) is { } path ? ScenarioChoice.OfAssembly(path) : new(scenarios, Name: null), terminal.Unfiltered));
        return command;
    }

    private static void Serve(ScenarioChoice scenarios, TextWriter output)
    {
        Console.SetOut(TextWriter.Null);

        // The allocation that fails may be one of an innocent run, and a scenario may catch the exception.
        AppDomain.CurrentDomain.FirstChanceException += static (_, thrown) =>
        {
            if (thrown.Exception is OutOfMemoryException)
            {
                Environment.Exit(WorkerProtocol.OutOfMemoryExitCode);
            }
        };

        void Reply(WorkerReply reply) =>
            output.WriteLine($"\n{WorkerProtocol.ReplyPrefix}{JsonSerializer.Serialize(reply, WorkerProtocol.Default.WorkerReply)}");
        using var requests = new BlockingCollection<string>(boundedCapacity: 1);
        new Thread(() => ReadRequests(requests)) { IsBackground = true }.Start();

        // A turn is too short to learn what is rare, so the planners outlive it.
        var planners = new Dictionary<(string Scenario, string Profile), ISweepPlanner?>();
        using var warm = new WarmPool(Console.Error.WriteLine);
        HostedScenario? hosted = null;
        var started = new HashSet<string>(StringComparer.Ordinal);
        foreach (string line in requests.GetConsumingEnumerable())
        {
            WorkerRequest request = JsonSerializer.Deserialize(line, WorkerProtocol.Default.WorkerRequest)!;
            hosted ??= request.Compose?.ToScenario(warm);
            IScenario scenario = hosted ?? scenarios.Open(request.Turn.Scenario);
            planners.TryAdd((scenario.Name, request.Turn.Profile), Sweep.PlannerFor(scenario, request.Turn.Profile));
            ISweepPlanner? sweeps = request.Turn is { IsRepetition: false, Seeds: not 1, Variant.Method: Variant.Run }
                ? planners[(scenario.Name, request.Turn.Profile)] : null;
            bool isWarm = !started.Add(scenario.Name);
            Reply(request.Kind switch
            {
                WorkKind.Explore => new WorkerReply(Result: Explore(scenario, request, sweeps, isWarm, announce: null)),
                WorkKind.ExploreOneByOne => new WorkerReply(Result: Explore(scenario, request with { Jobs = 1 }, null, isWarm, Reply)),
                _ => new WorkerReply(Diagnosis: new FailureExplanation(scenario, request).Write()),
            });
        }
    }

    private static void ReadRequests(BlockingCollection<string> requests)
    {
        while (Console.In.ReadLine() is { } line)
        {
            requests.Add(line);
        }

        FalseSuccess.AllowExit();
        Environment.Exit(ExitCodes.Held);
    }

    private static TurnResult Explore(
        IScenario scenario, WorkerRequest request, ISweepPlanner? sweeps, bool isWarm, Action<WorkerReply>? announce)
    {
        RunCase CaseOf(ulong seed)
        {
            announce?.Invoke(new WorkerReply(seed));
            return request.Turn.Variant.CaseOf(seed);
        }

        CampaignReport Run(ExplorerOptions limits) =>
            new Explorer(scenario, limits, new SeedSource(limits.FromSeed, sweeps) { CaseOf = CaseOf }).Run(CancellationToken.None);

        var options = new ExplorerOptions
        {
            Profile = request.Turn.Profile,
            FromSeed = request.Turn.FromSeed,
            Seeds = request.Turn.Seeds,
            Time = request.Turn.Time,
            IsWarm = isWarm,
            Jobs = request.Jobs,
            KeepGoing = true,
            Sweeps = sweeps,
            CountsChildProcesses = scenario is HostedScenario,
            RunTimeMax = request.RunTimeout,
        };
        CampaignReport report = Run(options);

        // On a busy machine, a short turn can be over before its first run.
        report = report.Runs > 0 ? report : Run(options with { Seeds = 1, Time = null });
        if (!isWarm || request.Turn.IsRepetition || report.Violations is not [])
        {
            report = ScenarioAssembly.CompareWithNewProcess(scenario, report, CancellationToken.None);
        }

        return TurnResult.Of(report, request.Folder);
    }
}
