using System.CommandLine;
using SimGraph.Properties.Coyote;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Nightly.Suites;

namespace SimGraph.Soak.Commands;

/// <summary><c>simgraph coyote</c>: runs scenarios, or the threads of three nodes, with every choice made by Coyote's engine.</summary>
internal static class CoyoteCommand
{
    public const string Name = "coyote";

    private const int RunsDefault = 200;

    private const string Description =
        """
        Lets Coyote make every choice of simulated runs, with seeds of its own. A failed run is kept as a recording and as
        Coyote's trace; `repro` replays both.
        With --three-nodes, in a checkout of SimGraph, Coyote instead controls the tasks and locks of three real nodes. It samples
        schedules of election, replication and shutdown, and counts the distinct states of the nodes. Exit codes are those of `run`.
        """;

    public static Example[] Examples { get; } =
    [
        new("simgraph coyote --three-nodes --time 10m", "schedules of the threads of three nodes, and the states that they reach"),
        new("simgraph coyote --runs 1000", "elections, replication and shutdowns under Coyote's random choices"),
        new(
            "simgraph coyote --strategy q-learning --scenario mailboxes",
            "Coyote learns to vary its choices in states that it has already seen"),
        new("simgraph repro artifacts/cluster-swarm-7-coyote.trace --scenario cluster", "replay Coyote's own trace"),
    ];

    public static Command Create(IReadOnlyList<IScenario> scenarios, Terminal terminal)
    {
        var strategy = new Option<string>("--strategy")
        {
            Description = "How Coyote chooses.",
            HelpName = string.Join('|', CoyoteStrategies.Names),
            DefaultValueFactory = static _ => CoyoteStrategies.Names[0],
        };
        var runs = new Option<int>("--runs")
        {
            Description = "How many runs.",
            HelpName = "N",
            CustomParser = static result => Parsing.Number<int>(result, "--runs", 1, int.MaxValue),
            DefaultValueFactory = static _ => RunsDefault,
        };
        var from = new Option<uint>("--from")
        {
            Description = "Coyote's first seed; the others follow it.",
            HelpName = "SEED",
            CustomParser = static result => Parsing.Number<uint>(result, "--from", 0, int.MaxValue),
            DefaultValueFactory = static _ => 1,
        };
        Option<string> artifacts = CampaignArguments.Artifacts(
            "Folder for the recording, Coyote's trace and its report of the run that failed.");
        var what = new ScenarioArguments(scenarios);
        Option<string> profile = Parsing.ProfileOption();
        var cluster = new CoyoteClusterArguments([what.Scenario, what.Assembly, profile, strategy, runs]);
        var command = new Command(Name, Description) { what.Scenario, what.Assembly, profile, strategy, runs, from, artifacts };
        cluster.AddTo(command);
        command.SetAction(async (parsed, _) =>
        {
            string folder = parsed.GetRequiredValue(artifacts);
            if (cluster.Of(parsed) is (TimeSpan time, int jobs))
            {
                SuiteProgram program = await SuiteProgram.BuildAsync(TestSuite.Find(Name)!, options: null, terminal, folder);
                return await new CoyoteClusterRun(program, ClusterSubject.All, terminal).ExploreAsync(time, jobs, parsed.GetValue(from));
            }

            var options = new CoyoteOptions
            {
                Strategy = CoyoteStrategies.Parse(parsed.GetRequiredValue(strategy)),
                Runs = parsed.GetValue(runs),
                Seed = parsed.GetValue(from),
            };
            return new CoyoteRun(what.Of(parsed).Wanted, parsed.GetRequiredValue(profile), options, terminal).Explore(folder);
        });
        return command;
    }
}
