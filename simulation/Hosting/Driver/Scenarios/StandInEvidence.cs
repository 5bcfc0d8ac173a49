using System.Text.RegularExpressions;
using SimGraph.Hosting.Driver.Failures;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Driver.Scenarios;

/// <summary>Decides whether a run has failed because an installed server differs from its image.</summary>
internal sealed class StandInEvidence
{
    private readonly List<ServerDifference> _differences = [];
    private readonly Dictionary<string, string> _lastLines = [];
    private string? _printed;
    private string? _printedLack;

    /// <summary>Whether the output has shown such an error, so that the verdict may depend on that output.</summary>
    public bool HasSeenError => _printed is not null;

    /// <summary>Adds the differences of a server that the run starts.</summary>
    public void Add(IEnumerable<ServerDifference> differences) => _differences.AddRange([.. differences.Except(_differences)]);

    /// <summary>Reads a line of any program's output, because a test often sees only a server error.</summary>
    public void Observe(string line)
    {
        _lastLines[OutputLine.Parse(line).Machine] = line;
        if (Explain(line) is { } cause)
        {
            _printed = cause;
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

        return _printed is { } cause ? result with { Violation = violation.With(SectionKind.Note, $"Possible cause: {cause}") } : result;
    }

    /// <summary>Turns the failure of a test into <see cref="TestVerdict.NotSimulated"/> if a difference explains it.</summary>
    public RunResult Judge(RunResult result, TestRun run)
    {
        // No other version of PostgreSQL would accept the T-SQL that this one has refused.
        if (result.Workload is not TestRunResult { HasFaults: false, Substitution: null or { Refused: [] } } tests
            || tests.Verdict is not (TestVerdict.Failed or TestVerdict.Hung or TestVerdict.UnobservedException or TestVerdict.NotSimulated))
        {
            return result;
        }

        // A program may tolerate a printed error, which then must not excuse a flaky test or another test.
        bool isQuietAndAlone = run is { Seed: TestRun.QuietSeed, Tests: [_], Interruptions: null or [] };
        if ((Explain(tests.Message) ?? (isQuietAndAlone ? _printed : null)) is not { } cause)
        {
            string[] possible =
                [.. _differences.Where(static one => one.ChangesAnswers).Select(static one => $"{one.Text}: {one.Remedy}")];
            return result with { Workload = tests with { Differences = [.. tests.Differences, .. possible] } };
        }

        return TestResults.Judge(result, tests with
        {
            Verdict = TestVerdict.NotSimulated,
            Signature = "stand-in server",
            Message = $"In the simulator, {cause}\n{tests.Message}",
        });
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
