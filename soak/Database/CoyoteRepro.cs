// A Coyote schedule can be replayed only by rewritten code, so the rewritten test program replays it in a child process.

using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Suites;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Startup;

namespace SimGraph.Soak.Database;

/// <summary>Replays the schedule of a trace in the test that produced it.</summary>
internal sealed class CoyoteRepro(Terminal terminal)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(10);

    /// <param name="path">The trace file.</param>
    /// <param name="trace">Its content.</param>
    /// <param name="assembly">A user's assembly, or null to look for it above the trace's folder, and then in the checkout.</param>
    /// <param name="skipsBuild">Whether a program of the checkout runs as it was last built.</param>
    public async Task<int> RunAsync(string path, CoyoteTrace trace, string? assembly, bool skipsBuild)
    {
        terminal.Out.WriteLine($"{trace.Name}, under Coyote, {trace.Test}, {trace.Configuration} build of {trace.Program}");
        if (!trace.HasSeed)
        {
            terminal.Out.WriteLine($"Inconclusive. {CoyoteTrace.WithoutSeed}");
            return ExitCodes.Harness;
        }

        assembly ??= AssemblyBeside(path, trace);
        if (assembly is null ? Checkout.TryFind(Environment.CurrentDirectory) is null : !File.Exists(assembly))
        {
            throw new UsageException($"--assembly: give the path of {trace.Program}.dll, whose test has written {path}");
        }

        string program = assembly is null ? await ProgramOfCheckoutAsync(trace, skipsBuild) : Path.GetFullPath(assembly);
        string[] start = assembly is null ? [program, "-noColor"] : ChildTool.CoyoteTestsOf(assembly);
        string verdict = Path.GetTempFileName();
        try
        {
            ChildResult child = await ChildProcess.RunAsync(
                new ChildCommand(ChildCommand.Dotnet, [.. start, "-method", trace.Test], Path.GetDirectoryName(program)!, Timeout)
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

    private static string? AssemblyBeside(string path, CoyoteTrace trace)
    {
        string output = Path.GetFullPath(Path.Join(path, "..", ".."));
        string file = Path.GetFileName(trace.Program + ".dll");
        return File.Exists(Path.Join(output, CoyoteTrace.CopiesFolder, file)) ? Path.Join(output, file) : null;
    }

    private async Task<string> ProgramOfCheckoutAsync(CoyoteTrace trace, bool skipsBuild)
    {
        var project = TestProgram.Of(trace.Program, trace.Configuration);

        // The configuration comes from the file, so only a known one may reach MSBuild.
        if (Launcher.IsUsed && !skipsBuild && trace.Configuration is "Debug" or "Release")
        {
            terminal.Error.WriteLine($"Building {trace.Program}");
            await project.BuildAsync(terminal);
        }

        return project.Find();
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
            terminal.Out.WriteLine(
                $"Did not come back: this build holds on this schedule, or takes other steps. Run the test {trace.Test} again.");
            return ExitCodes.Held;
        }

        ViolationClass kind = ClassOf(bug);
        terminal.Out.WriteLine($"{kind.ToString().ToUpperInvariant()} {trace.Name}");
        foreach (string line in bug.Split('\n'))
        {
            terminal.Out.WriteLine($"  {line.TrimEnd()}");
        }

        return (int)kind;
    }

    public static ViolationClass ClassOf(string bug) => CoyoteTrace.IsLiveness(bug) ? ViolationClass.Liveness : ViolationClass.Safety;
}
