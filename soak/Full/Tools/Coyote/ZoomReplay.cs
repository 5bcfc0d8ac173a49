using System.Globalization;
using SimGraph.Simulation.Suites;
using SimGraph.Simulation.Suites.Zoom;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.Tools.Coyote;

/// <summary>Replays the calls of a zoom file in a child process of the rewritten test program, and reports the result.</summary>
internal sealed class ZoomReplay(TestProgram program, Terminal terminal)
{
    public const string Program = "SimGraph.Coyote.Tests";

    private const string Test = "SimGraph.Coyote.Tests.Zoom.ZoomTests.The_calls_of_a_file_are_answered_as_promised";
    private static readonly TimeSpan Timeout = TimeSpan.FromHours(1);
    private static readonly string[] KnownProblems = [nameof(FormatException), "did not end within the step limit"];

    public async Task<int> RunAsync(string path, ZoomFile file, int schedules)
    {
        string verdictFile = Path.GetTempFileName();
        try
        {
            string assembly = program.Find();
            terminal.Out.WriteLine(
                $"Replaying the calls under Coyote, on {schedules} schedules ({program.Configuration} build of {program.Name}).");
            terminal.Out.Flush();
            ChildResult child = await ChildProcess.RunAsync(
                new ChildCommand(
                    ChildCommand.Dotnet, [assembly, "-noColor", "-method", Test], Path.GetDirectoryName(assembly)!, Timeout)
                {
                    Environment = new Dictionary<string, string?>
                    {
                        [ZoomFile.FileVariable] = Path.GetFullPath(path),
                        [ZoomFile.SchedulesVariable] = schedules.ToString(CultureInfo.InvariantCulture),
                        [ZoomFile.VerdictVariable] = verdictFile,
                        [CoyoteTrace.FolderVariable] = Path.GetDirectoryName(Path.GetFullPath(path)),
                        [CoyoteTrace.ReplayVariable] = null,
                    },
                },
                terminal.Interrupted);
            string text = await File.ReadAllTextAsync(verdictFile, terminal.Interrupted);

            // The verdict covers only the instances replayed so far, so a pass counts only if the child ran to completion.
            return ZoomVerdict.TryParse(text, out ZoomVerdict? verdict) && (verdict.Bug is not null || child.Succeeded)
                ? Report(verdict, file)
                : throw new UsageException($"{path}: {assembly} did not make its calls: {ProblemOf(child)}");
        }
        finally
        {
            File.Delete(verdictFile);
        }
    }

    // Known causes: the component's replay code rejects an invalid call, or a schedule exceeds its step limit.
    private static string ProblemOf(ChildResult child) =>
        child.Out.FirstOrDefault(
            static line => Array.Exists(KnownProblems, problem => line.Contains(problem, StringComparison.Ordinal)))?.Trim()
        ?? $"it took too long, is of another version, or is not rewritten ({child.Explanation})";

    private int Report(ZoomVerdict verdict, ZoomFile file)
    {
        terminal.Out.WriteLine();
        if (verdict.Bug is not { } bug)
        {
            terminal.Out.WriteLine($"All held: {file.Head.Component} of {file.Head.Machine} kept its promises on "
                + $"{Quantity.Count(verdict.Schedules)} schedules.");
            return ExitCodes.Held;
        }

        int code = CoyoteRepro.WriteBug(
            terminal, $"{file.Head.Component} of {file.Head.Machine}, under Coyote, schedule {Quantity.Count(verdict.Schedules)}",
            bug.Trim());
        if (verdict.TraceFile is { } trace)
        {
            ViolationView.Line(terminal, "trace", trace);
            ViolationView.Line(terminal, "reproduce", ReproduceCommand.For(trace));
        }

        return code;
    }
}
