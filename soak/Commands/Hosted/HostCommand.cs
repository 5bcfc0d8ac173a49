using System.CommandLine;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Commands.Campaigns;
using SimGraph.Soak.Commands.Failures;
using SimGraph.Soak.Results;
using SimGraph.Soak.Scenarios;
using SimGraph.Soak.Startup;

namespace SimGraph.Soak.Commands.Hosted;

/// <summary><c>simgraph host</c>: explores unmodified programs.</summary>
internal static class HostCommand
{
    public const string Name = ChildTool.Host;

    private const string Description =
        """
        Runs .NET programs, as they were built, on simulated machines: in virtual time, on a simulated network and disks, with
        every thread under control. A Compose file describes the system (docs/guide/compose.md). With --machine
        instead, a run ends with the program of the last machine. A program that throws, or ends with another exit code than 0,
        is a violation. PostgreSQL, Redis and other native programs can be machines too (docs/reference/servers.md).
        """;

    private const string Shop =
        "simgraph host --machine \"shop=Shop.dll --urls http://0.0.0.0:80\" --machine \"me=Client.dll shop\" ";

    public static Example[] Examples { get; } =
    [
        new("simgraph host compose.yaml --seeds 1000", "a thousand runs of the services of a Compose file"),
        new("simgraph host compose.yaml simgraph.yaml", "the same system, with x-simgraph in an override file"),
        new("simgraph host Shop.AppHost", "an Aspire application, with x-simgraph in its simgraph.yaml (docs/guide/compose.md)"),
        new(Shop + "--seeds 1000", "a thousand runs of a web shop and its client"),
        new(Shop + "--seed 42", "run seed 42 and see what the programs print"),
        new(Shop + "--seed 42 --picture 42.html", "what happened on each machine, as a picture"),
        new("simgraph host --shipped --time 10m", "the database server of this checkout, under faults"),
    ];

    public static Command Create(Terminal terminal)
    {
        var programs = new HostedArguments(terminal.Error, terminal.Interrupted);
        var seed = new Option<ulong?>("--seed")
        {
            Description = "Run this seed only, and print what the programs print.",
            HelpName = "SEED",
            CustomParser = static result => Parsing.Number<ulong>(result, "--seed", 0, ulong.MaxValue),
        };
        var reuse = new ReuseArguments();
        var view = new ViewArguments();
        var campaign = new CampaignOptions();
        Option<string> profile = Parsing.ProfileOption();
        var command = new Command(Name, Description);
        programs.AddTo(command);
        command.Options.Add(profile);
        command.Options.Add(seed);
        reuse.AddTo(command);
        view.AddHostedTo(command);
        campaign.AddTo(command);
        Option<string> variant = SeedSearch.VariantOption();
        command.Options.Add(variant);
        command.Action = new ReportingAction(terminal, campaign.FilesOf, (parsed, files) =>
        {
            terminal.RequireHosting();
            ReproOptions shown = view.Of(parsed, printsEvents: false) with { IsVerbose = campaign.IsVerbose(parsed) };
            string profileName = parsed.GetRequiredValue(profile);
            if (parsed.GetValue(seed) is { } single)
            {
                if ((programs.PolicyOf(parsed).Incomplete ? "--fail-on incomplete" : campaign.FindResultOption(parsed)) is { } ignored)
                {
                    throw new UsageException($"--seed cannot be combined with {ignored}; use --from {single} --seeds 1");
                }

                HostedScenario one = programs.Of(parsed, terminal.WriteProgramOutput, warm: null, listsAllNotes: true);
                return new Repro(HostedScenarios.Prepare(one, terminal.Interrupted), shown, terminal).OfSeed(single, profileName);
            }

            if (shown.Twice || shown.StopsEarly || shown.Break || shown.Events || (shown.Picture ?? shown.Trace) is not null)
            {
                throw new UsageException("--twice, --until, --break, --events, --output, --trace and --picture need --seed SEED");
            }

            // Hosted runs enforce their own time limit.
            ExplorerOptions options = campaign.Of(parsed, profileName) with { RunTimeMax = TimeSpan.MaxValue, CountsChildProcesses = true };
            CampaignSession session = campaign.Open(parsed, files, terminal);
            using WarmPool? pool = reuse.Of(parsed, options, terminal);
            HostedScenario scenario =
                HostedScenarios.Prepare(programs.Of(parsed, print: null, pool, listsAllNotes: shown.IsVerbose), terminal.Interrupted);
            scenario.ShrinksWarm = reuse.AllowsReuse(parsed);
            var method = new SeedSearch(Variant.Parse(parsed.GetRequiredValue(variant)));
            SearchCommand.Run([new(scenario, 1)], method, options, session, terminal);
            return session.ExitCode;
        });
        return command;
    }
}
