// A Coyote schedule can be replayed only by rewritten code, so the rewritten test program replays it in a child process.

using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Suites;
using SimGraph.Soak.Processes;

namespace SimGraph.Soak.Tools.Coyote;

/// <summary>Replays the schedule of a trace in the test that produced it.</summary>
internal sealed class CoyoteRepro(Terminal terminal)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(10);

    public async Task<int> RunAsync(string path, CoyoteTrace trace, bool skipsBuild)
    {
        terminal.Out.WriteLine($"{trace.Name}, under Coyote, {trace.Test}, {trace.Configuration} build of {trace.Program}");
        var project = TestProgram.Of(trace.Program, trace.Configuration);

        // The configuration comes from the file, so only a known one may reach MSBuild.
        if (Launcher.IsUsed && !skipsBuild && trace.Configuration is "Debug" or "Release")
        {
            terminal.Error.WriteLine($"Building {trace.Program}");
            await project.BuildAsync(terminal);
        }

        string program = project.Find();
        string verdict = Path.GetTempFileName();
        try
        {
            ChildResult child = await ChildProcess.RunAsync(
                new ChildCommand(
                    ChildCommand.Dotnet, [program, "-noColor", "-method", trace.Test], Path.GetDirectoryName(program)!, Timeout)
                {
                    Environment = new Dictionary<string, string?>
                    {
                        [CoyoteTrace.ReplayVariable] = Path.GetFullPath(path),
                        [CoyoteTrace.VerdictVariable] = verdict,
                    },
                },
                terminal.Interrupted);
            return Report(await File.ReadAllLinesAsync(verdict, terminal.Interrupted), child, path, trace, program);
        }
        finally
        {
            File.Delete(verdict);
        }
    }

    private int Report(string[] verdict, ChildResult child, string path, CoyoteTrace trace, string program)
    {
        if (verdict.Length == 0 || verdict[0] != CoyoteTrace.VerdictHead)
        {
            throw new UsageException(
                $"{path}: {program} did not replay it: the test {trace.Test} or its scenario '{trace.Name}' is not in it, or it is not "
                    + $"rewritten; build it as its project says ({child.Explanation})");
        }

        terminal.Out.WriteLine();
        string bug = string.Join('\n', verdict[1..]).Trim();
        if (bug.Length == 0)
        {
            terminal.Out.WriteLine($"Did not come back: this build holds on this schedule, or takes other steps. Run the test instead: "
                + $"dotnet {program} -method {trace.Test}");
            return ExitCodes.Held;
        }

        return WriteBug(terminal, trace.Name, bug);
    }

    public static ViolationClass ClassOf(string bug) =>
        bug.Contains("liveness", StringComparison.OrdinalIgnoreCase) || bug.StartsWith("Deadlock", StringComparison.Ordinal)
            ? ViolationClass.Liveness : ViolationClass.Safety;

    /// <summary>Prints a bug that Coyote found, and returns its exit code.</summary>
    public static int WriteBug(Terminal terminal, string name, string bug)
    {
        ViolationClass kind = ClassOf(bug);
        terminal.Out.WriteLine($"{kind.ToString().ToUpperInvariant()} {name}");
        foreach (string line in bug.Split('\n'))
        {
            terminal.Out.WriteLine($"  {line.TrimEnd()}");
        }

        return (int)kind;
    }
}
