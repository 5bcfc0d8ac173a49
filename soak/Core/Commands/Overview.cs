using System.CommandLine;

namespace SimGraph.Soak.Commands;

/// <summary>The text of <c>simgraph --help</c>, which fits on a terminal of 24 lines and 80 columns.</summary>
internal static class Overview
{
    private static readonly (string Name, string Summary)[] MainCommands =
    [
        (DemoCommand.Name, "Find, shrink and explain a planted bug, in a few seconds"),
        (TestCommand.Name, "Run existing tests under faults (--faults), or find the flaky ones"),
        (RunCommand.Name, "Explore seeds of a scenario until a check fails"),
        (HostCommand.Name, "Test a Compose file, an AppHost or .NET programs under faults"),
        (ReproCommand.Name, "Reproduce a failure, or check that it is fixed"),
        (ShrinkCommand.Name, "Minimize a failed run, and write it as an xunit test"),
        (CauseCommand.Name, "Find the faults and choices that a failure needs"),
        (IEdition.SoakCommandName, "Explore for hours, and track new, known and fixed failures"),
        (IEdition.CheckCommandName, "Check whether a recorded history is linearizable"),
    ];

    public static void Write(Command root, TextWriter output)
    {
        IEnumerable<string> others = root.Subcommands.Where(static command => !command.Hidden).Select(static command => command.Name)
            .Except(MainCommands.Select(static command => command.Name));

        // The launcher's path is valid only in the current folder.
        string start = Launcher.IsUsed ? $"Start with your integration tests:   {Launcher.Command} test FOLDER --faults"
            : "Start in the folder of your integration tests:   simgraph test --faults";
        string tool = Launcher.Command ?? "simgraph";
        output.WriteLine(
            $"""
            Tests distributed .NET systems in virtual time, with faults that a seed repeats.

            {start}
            It makes each call of each request fail, and checks what the database keeps.

            Usage: {tool} COMMAND [options]   {tool} COMMAND --help   {tool} --version

            {string.Join(Environment.NewLine, MainCommands.Select(static command => $"  {command.Name,-8}{command.Summary}"))}

            Advanced: {string.Join(' ', others)}

            Exit codes: 0 passed, 1 wrong usage, 2 safety, 3 liveness, 4 leak after a stop,
            5 nondeterminism, 6 unhandled exception, 7 simulator failure or inconclusive,
            130 interrupted.
            """);
    }
}
