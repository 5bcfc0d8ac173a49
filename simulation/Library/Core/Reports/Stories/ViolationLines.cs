using System.Text.RegularExpressions;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Reduces the message of a violation to a few lines, with only the user's own stack frames.</summary>
internal static partial class ViolationLines
{
    private const int LinesMax = 16;
    private const int LineLengthMax = 400;
    private const int FramesMax = 3;
    private const int PrintedMax = 3;

    public static IReadOnlyList<string> Of(RecordedRun run, params SectionKind[] omitted)
    {
        string message = run.Violation?.Without([SectionKind.Output, SectionKind.Details, .. omitted]).Message ?? string.Empty;
        List<string> lines = [];
        List<string> frames = [];
        foreach (string line in message.ReplaceLineEndings("\n").Split('\n').Where(static line => !Separator().IsMatch(line)))
        {
            if (IsFrame(line))
            {
                frames.Add(line);
                continue;
            }

            lines.AddRange([.. OwnFrames(frames).Except(lines), line]);
            frames.Clear();
        }

        lines.AddRange([.. OwnFrames(frames).Except(lines)]);
        if (lines.Count > LinesMax)
        {
            lines = [.. lines.Take(LinesMax - 1), $"… and {lines.Count - LinesMax + 1} more lines"];
        }

        return [.. lines.Concat(LastWords(run)).Select(static line => StoryText.Printable(line, LineLengthMax))];
    }

    public static bool IsFrame(string line) => Frame().IsMatch(line);

    // A program without symbols has no line numbers, and neither have most libraries.
    private static IEnumerable<string> OwnFrames(List<string> frames)
    {
        List<string> own = frames.FindAll(static frame => !ForeignFrame().IsMatch(frame));
        List<string> withSource = own.FindAll(static frame => frame.Contains(":line ", StringComparison.Ordinal));
        return (withSource is [] ? own : withSource).Distinct().Take(FramesMax);
    }

    /// <summary>An exit code explains nothing, but the last lines of that program usually do.</summary>
    private static IEnumerable<string> LastWords(RecordedRun run)
    {
        if (run.Violation is not { ExitCode: not null, Machine: { } machine } exit)
        {
            return [];
        }

        IEnumerable<string> printed = run.Events.Count > 0
            ? PrintedEntry.Read(run.Events.TakeWhile(static happened => happened.Kind != TraceKind.Violation)
                .Where(happened => happened.Machine == machine)).TakeLast(PrintedMax).Select(static entry => entry.ToString())
            : exit.Sections.Where(static section => section.Kind == SectionKind.Output)
                .SelectMany(static section => section.Text.Split('\n')).Select(line => line.Split($" {machine} | ", 2))
                .Where(static parts => parts.Length == 2).Select(static parts => parts[1]);
        return printed.Where(static line => !IsFrame(line) && !Separator().IsMatch(line)).TakeLast(PrintedMax)
            .Select(line => $"{machine} printed: {line.Trim()}");
    }

    [GeneratedRegex(@"^\s+(at [^\s(]+(\(| in |$)|in .*:line [0-9]+$)")]
    private static partial Regex Frame();

    [GeneratedRegex(@"^\s+at ((SimGraph\.(Simulation|Runtime|Hosting)|System|Microsoft|Interop|Xunit|NUnit)\.|lambda_method|InvokeStub_)")]
    private static partial Regex ForeignFrame();

    [GeneratedRegex(@"^\s*(--- End of .*)?$")]
    private static partial Regex Separator();
}
