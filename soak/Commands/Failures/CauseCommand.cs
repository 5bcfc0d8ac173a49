using System.CommandLine;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Causes;
using SimGraph.Soak.Commands.Arguments;

namespace SimGraph.Soak.Commands.Failures;

/// <summary><c>simgraph cause</c>: finds the faults that a failure needs, and the choice that decided it.</summary>
internal static class CauseCommand
{
    public const string Name = "cause";

    private const string Description =
        """
        Varies a failed run to find its cause: the faults and options without which no tried run fails, and the random choice
        after which no tried run avoids the failure. It ends with one sentence that says what to check.
        A shrunk run gets an answer sooner. Exit codes: 0 searched, 1 wrong usage, or the run does not fail, 130 interrupted.
        """;

    public static Example[] Examples { get; } =
    [
        new("simgraph cause artifacts/cluster-swarm-42-shrunk.simgraph", "a shrunk failure"),
        new("simgraph cause 42 --time 10m --courses 64", "a seed, with more variants"),
    ];

    public static Command Create(IReadOnlyList<IScenario> scenarios, Terminal terminal)
    {
        var target = new Argument<string>("SEED|FILE") { Description = "A seed, or a recorded run." };
        var what = new ScenarioArguments(scenarios);
        Option<string> profile = Parsing.ProfileOption();
        Option<TimeSpan> time = Parsing.TimeOption(TimeSpan.FromSeconds(60), "Time limit, such as 30s or 5m.");
        Option<int?> jobs = CampaignArguments.Jobs();
        var courses = new Option<int>("--courses")
        {
            Description = "How many variants are tried at each step.",
            HelpName = "N",
            CustomParser = static result => Parsing.Number<int>(result, "--courses", 1, CauseOptions.CoursesLimit),
            DefaultValueFactory = static _ => new CauseOptions().Courses,
        };
        var command = new Command(Name, Description) { target, what.Scenario, what.Assembly, profile, time, courses, jobs };
        command.SetAction(parsed =>
        {
            var failing = FailingTarget.Of(
                what.Of(parsed), parsed.GetRequiredValue(target), parsed.GetRequiredValue(profile), terminal.Interrupted);
            using var pool = new WarmPool(terminal.Error.WriteLine);
            if (failing.Scenario is HostedScenario hosted)
            {
                hosted.ForwardsChoices = true;
                hosted.Warm = pool;
            }

            var options = new CauseOptions
            {
                Time = parsed.GetValue(time),
                Courses = parsed.GetValue(courses),
                Jobs = parsed.GetValue(jobs) ?? Environment.ProcessorCount,
            };
            return new Cause(failing, options, terminal).Run();
        });
        return command;
    }
}
