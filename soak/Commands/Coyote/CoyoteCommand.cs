using System.CommandLine;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Nightly.Suites;

namespace SimGraph.Soak.Commands.Coyote;

/// <summary><c>simgraph coyote</c>: explores new schedules of the database's Coyote tests.</summary>
internal static class CoyoteCommand
{
    private const string Description =
        """
        Explores new schedules of the database's Coyote tests, in a checkout of SimGraph. Coyote controls the threads of real nodes
        and of their components during election, replication and shutdown. For your own tests, use `soak --assembly`.
        Exit codes are those of `run`.
        """;

    public static Example[] Examples { get; } =
    [
        new("simgraph coyote", "all tests, for a minute"),
        new("simgraph coyote --three-nodes --time 10m", "schedules of the threads of three nodes, and the states that they reach"),
    ];

    public static Command Create(Terminal terminal)
    {
        var threeNodes = new Option<bool>("--three-nodes") { Description = "Only the tests of a whole cluster." };
        Option<TimeSpan> time = Parsing.TimeOption(TimeSpan.FromMinutes(1), "For how long after the build, such as 5m or 8h. Default 1m.");
        Option<int?> jobs = CampaignArguments.Jobs();
        jobs.Description = "How many processes at a time. Default: one for each core.";
        var from = new Option<uint>("--from")
        {
            Description = "Coyote's first seed; the others follow it.",
            HelpName = "SEED",
            CustomParser = static result => Parsing.Number<uint>(result, "--from", 0, int.MaxValue),
            DefaultValueFactory = static _ => 1,
        };
        Option<string> artifacts = CampaignArguments.Artifacts("Folder for the traces of failed schedules.");
        var command = new Command("coyote", Description) { threeNodes, time, jobs, from, artifacts };
        command.SetAction(async (parsed, _) =>
        {
            SuiteProgram program =
                await SuiteProgram.BuildAsync(TestSuite.Coyote, options: null, terminal, parsed.GetRequiredValue(artifacts));
            IReadOnlyList<ClusterSubject> subjects = parsed.GetValue(threeNodes) ? ClusterSubject.ThreeNodes : ClusterSubject.All(program);
            return await new CoyoteRun(program, subjects, terminal)
                .ExploreAsync(parsed.GetValue(time), parsed.GetValue(jobs) ?? Environment.ProcessorCount, parsed.GetValue(from));
        });
        return command;
    }
}
