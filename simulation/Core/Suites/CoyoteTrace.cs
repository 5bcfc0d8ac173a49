// A trace file consists of header lines that identify the test, followed by Coyote's trace. A failed test writes it;
// the test and `simgraph repro` read it.
//
// To replay it, `repro` runs the test with the file's path in an environment variable. The test then runs only that schedule, and writes
// the result to the file that a second variable names.

using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text.RegularExpressions;

namespace SimGraph.Simulation.Suites;

/// <summary>A failing schedule and the test that it belongs to.</summary>
internal sealed partial record CoyoteTrace
{
    /// <summary>Holds the path of the trace that a test replays.</summary>
    public const string ReplayVariable = "SIMGRAPH_COYOTE_REPLAY";

    /// <summary>Holds the path of the file for the result of the replay.</summary>
    public const string VerdictVariable = "SIMGRAPH_COYOTE_VERDICT";

    /// <summary>Holds the folder for traces. The default is in the folder of the test program.</summary>
    public const string FolderVariable = "SIMGRAPH_COYOTE_TRACES";

    /// <summary>The first line of a verdict; the failure follows, if there is one.</summary>
    public const string VerdictHead = "simgraph-fine-lane-verdict 1";

    /// <summary>Reported instead of a pass if an uncontrolled thread has run code of the test during a replay.</summary>
    public const string Undecided = "The failure did not come back, but this trace cannot show that it is gone. An earlier version "
        + "has recorded it without the steps of some threads, such as those of PLINQ. Run the test again without the trace: Coyote "
        + "controls those threads now, and the trace of a failure has their steps.";

    public const string FileEnding = ".trace";

    /// <summary>The folder, in the output of a user's project, with the rewritten copies of its assemblies.</summary>
    public const string CopiesFolder = "coyote-rewritten";

    private const string Head = "simgraph-fine-lane 1";
    private const int InputLine = 5;

    /// <summary>The assembly name of the test program.</summary>
    public required string Program { get; init; }

    /// <summary>Debug or Release. The two compile to different code, and so have different schedules.</summary>
    public required string Configuration { get; init; }

    /// <summary>The test method with its class.</summary>
    public required string Test { get; init; }

    /// <summary>The scenario within the test.</summary>
    public required string Name { get; init; }

    /// <summary>The scenario's input, if it is not part of the program. Has no trailing line break.</summary>
    public string? Input { get; init; }

    /// <summary>The trace in Coyote's format.</summary>
    public required string Trace { get; init; }

    // Only the beginning of a report is not the user's text. The last form is the assertion of the database's scenarios.
    [GeneratedRegex(@"^(Deadlock|The test did not end|The schedule hangs|Step limit reached|(Found|\S+ detected) (potential )?liveness bug)"
        + "|Liveness bug: expected that ")]
    private static partial Regex LivenessReport { get; }

    public string ToText() => string.Join(
        '\n',
        [Head, $"program {Program}", $"configuration {Configuration}", $"test {Test}", $"name {Name}", .. InputLines(), string.Empty,
        Trace]);

    /// <summary>Returns false if the text does not begin with the header of such a trace.</summary>
    /// <exception cref="FormatException">The text has the header, but is malformed.</exception>
    public static bool TryParse(string text, [NotNullWhen(true)] out CoyoteTrace? parsed)
    {
        parsed = null;
        string[] lines = text.ReplaceLineEndings("\n").Split('\n');
        if (lines[0] != Head)
        {
            return false;
        }

        string Value(int line, string key) => lines.Length > line && lines[line].StartsWith(key + ' ', StringComparison.Ordinal)
            ? lines[line][(key.Length + 1)..]
            : throw new FormatException($"line {line + 1} should begin with '{key}'");
        bool hasInput = lines.Length > InputLine && lines[InputLine].Length > 0;
        int inputLines = 0;
        int trace = hasInput && int.TryParse(Value(InputLine, "input"), NumberStyles.None, CultureInfo.InvariantCulture, out inputLines)
            ? InputLine + inputLines + 2 : InputLine + 1;
        if (hasInput && (inputLines == 0 || inputLines > lines.Length || trace >= lines.Length || lines[trace - 1].Length > 0))
        {
            throw new FormatException($"line {InputLine + 1} should say how many lines of input follow before an empty one");
        }
        parsed = new CoyoteTrace
        {
            Program = Value(1, "program"),
            Configuration = Value(2, "configuration"),
            Test = Value(3, "test"),
            Name = Value(4, "name"),
            Input = hasInput ? string.Join('\n', lines[(InputLine + 1)..(trace - 1)]) : null,
            Trace = trace < lines.Length ? string.Join('\n', lines[trace..])
                : throw new FormatException($"line {trace + 1} should begin the trace"),
        };
        return true;
    }

    private string[] InputLines() => Input is null ? []
        : [string.Create(CultureInfo.InvariantCulture, $"input {Input.Count(static character => character == '\n') + 1}"), Input];

    /// <summary>Whether the report of a failed schedule is that of a deadlock, or of something that never ends.</summary>
    public static bool IsLiveness(string bug) => LivenessReport.IsMatch(bug);

    /// <summary>Reads a variable <c>SIMGRAPH_COYOTE_X</c>, or its other name <c>SIMGRAPH_FINE_LANE_X</c>.</summary>
    public static string? Setting(string name) => Environment.GetEnvironmentVariable(name)
        ?? Environment.GetEnvironmentVariable(name.Replace("COYOTE", "FINE_LANE", StringComparison.Ordinal));
}
