using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Driver.Scenarios;

/// <summary>Decides whether a run has failed because an installed server differs from its image.</summary>
internal sealed class StandInEvidence
{
    private readonly List<ServerDifference> _differences = [];
    private readonly Dictionary<string, string> _lastLines = [];
    private string? _printedLack;

    public IReadOnlyList<ServerDifference> Differences => _differences;

    /// <summary>Explains the latest such error in the output. Unless it is null, the verdict may depend on that output.</summary>
    public string? PrintedCause { get; private set; }

    /// <summary>Adds the differences of a server that the run starts.</summary>
    public void Add(IEnumerable<ServerDifference> differences) => _differences.AddRange([.. differences.Except(_differences)]);

    /// <summary>Reads a line of any program's output, because a test often sees only a server error.</summary>
    public void Observe(string line)
    {
        _lastLines[OutputLine.Parse(line).Machine] = line;
        if (Explain(line) is { } cause)
        {
            PrintedCause = cause;
            _printedLack ??= FindLack(line);
        }
    }

    /// <summary>Adds a note to the violation of a system, or replaces one that the real machine has caused.</summary>
    public RunResult Annotate(RunResult result)
    {
        if (result.Violation is not { } violation)
        {
            return result;
        }

        if ((FindLack(violation.Message) ?? _printedLack ?? ExplainExit(violation)) is { } lack)
        {
            return result with { Violation = new(ViolationClass.Harness, "hosted.environment", lack, violation.Step, violation.At) };
        }

        return PrintedCause is null ? result
            : result with { Violation = violation.With(SectionKind.Note, $"Possible cause: {PrintedCause}") };
    }

    /// <summary>Returns the difference, its error and its remedy; null if the text has no error of a difference.</summary>
    public string? Explain(string text) => Explain(text, _differences);

    private string? FindLack(string text) => Explain(text, _differences.Where(static one => one.IsOfMachine));

    private string? ExplainExit(Violation violation) =>
        violation is { ExitCode: not null, Machine: { } machine } && _lastLines.TryGetValue(machine, out string? line)
            ? Explain(line, _differences.Where(static one => one.EndsProgram)) : null;

    private static string? Explain(string text, IEnumerable<ServerDifference> differences)
    {
        foreach (ServerDifference difference in differences)
        {
            if (difference.Errors is { } errors && Regex.Match(text, errors) is { Success: true } error)
            {
                return $"{difference.Text}, which can cause `{error.Value}`: {difference.Remedy}.";
            }
        }

        return null;
    }
}
