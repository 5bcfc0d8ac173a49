using System.CommandLine;
using SimGraph.Soak.Commands.Campaigns;
using SimGraph.Soak.Commands.Failures;
using SimGraph.Soak.Commands.Hosted;
using SimGraph.Soak.Commands.Sessions;
using SimGraph.Soak.Commands.States;
using SimGraph.Soak.Commands.Tests;

namespace SimGraph.Soak.Commands.Help;

/// <summary>The text of <c>simgraph --help</c>, which fits on a terminal of 24 lines and 80 columns.</summary>
internal static class Overview
{
    private static readonly (string Name, string Summary)[] PortableChecks =
    [
        (RunCommand.Name, "Does my system survive crashes, partitions and disk faults?"),
        ("StopTest", "Does a task outlive Stop? (a class for unit tests)"),
        ("CoyoteTest", "Can threads race or deadlock? (a class for unit tests)"),
        (StatesCommand.Name, "Is my protocol safe in every state?"),
    ];

    private static readonly (string Name, string Summary)[] LinuxChecks =
    [
        (TestCommand.Name, "Why is a test flaky?"),
        ($"{TestCommand.Name} --faults", "Can a web request lose or duplicate data?"),
        (HostCommand.Name, "Do my unmodified services survive faults together?"),
    ];

    private static readonly (string Name, string Summary)[] FailureCommands =
    [
        (SoakCommand.Name, "Explore for hours, and track new, known and fixed failures"),
        (ReproCommand.Name, "Reproduce a failure, or check that it is fixed"),
        (ShrinkCommand.Name, "Minimize a failed run, and write it as an xunit test"),
        (CauseCommand.Name, "Find the faults and choices that a failure needs"),
    ];

    public static void Write(Command root, TextWriter output)
    {
        IEnumerable<string> others = root.Subcommands.Where(static command => !command.Hidden).Select(static command => command.Name)
            .Except([DemoCommand.Name, .. PortableChecks.Concat(LinuxChecks).Concat(FailureCommands).Select(static row => row.Name)]);

        string tool = Launcher.Command ?? "simgraph";
        output.WriteLine(
            $"""
            Tests distributed .NET systems in virtual time, with faults that a seed repeats.
            To see a planted bug found and explained:   {tool} {DemoCommand.Name}
            Usage: {tool} COMMAND [options]   {tool} COMMAND --help   {tool} --version

            Tests that you write, on any OS (with servers, on Linux):
            {Lines(PortableChecks)}
            Tests and services that you have, on Linux:
            {Lines(LinuxChecks)}
            Seeds and failures:
            {Lines(FailureCommands)}
            Advanced: {string.Join(' ', others)}

            Exit codes: 0 passed, 1 wrong usage, 2 safety, 3 liveness, 4 leak after a stop,
            5 nondeterminism, 6 unhandled exception, 7 simulator failure or inconclusive,
            130 interrupted.
            """);
    }

    private static string Lines((string Name, string Summary)[] rows) =>
        string.Join(Environment.NewLine, rows.Select(static row => $"  {row.Name,-15}{row.Summary}"));
}
