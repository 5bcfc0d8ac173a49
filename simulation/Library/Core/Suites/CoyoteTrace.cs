// A trace file consists of header lines that identify the test, followed by Coyote's trace. A failed test writes it;
// the test and `simgraph repro` read it.
//
// To replay it, `repro` runs the test with the file's path in an environment variable. The test then runs only that schedule, and writes
// the result to the file that a second variable names.

using System.Diagnostics.CodeAnalysis;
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

    /// <summary>The property of the trace from which the random numbers and stalls of the schedule follow.</summary>
    public const string SeedProperty = "ScheduleSeed";

    /// <summary>The answer to a trace that lacks that property.</summary>
    public const string WithoutSeed = "An earlier version has written this trace, and its steps cannot be replayed any more. "
        + "To get a new trace, run the test again.";

    public const string FileEnding = ".trace";

    /// <summary>The folder, in the output of a test project, with the rewritten copies of its assemblies.</summary>
    public const string CopiesFolder = Kernel.Interception.PatchedFiles.CoyoteFolder;

    private const string Head = "simgraph-fine-lane 1";
    private const int TraceLine = 6;

    /// <summary>The assembly name of the test program.</summary>
    public required string Program { get; init; }

    /// <summary>Debug or Release. The two compile to different code, and so have different schedules.</summary>
    public required string Configuration { get; init; }

    /// <summary>The test method with its class.</summary>
    public required string Test { get; init; }

    /// <summary>The scenario within the test.</summary>
    public required string Name { get; init; }

    /// <summary>The trace in Coyote's format.</summary>
    public required string Trace { get; init; }

    public bool HasSeed => Trace.Contains($"\"{SeedProperty}\"", StringComparison.Ordinal);

    // Only the beginning of a report is not the user's text. The last form is the assertion of the database's scenarios.
    [GeneratedRegex(@"^(Deadlock|The test did not end|The schedule hangs|Step limit reached|(Found|\S+ detected) (potential )?liveness bug)"
        + "|Liveness bug: expected that ")]
    private static partial Regex LivenessReport { get; }

    public string ToText() => $"{Head}\nprogram {Program}\nconfiguration {Configuration}\ntest {Test}\nname {Name}\n\n{Trace}";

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
        parsed = new CoyoteTrace
        {
            Program = Value(1, "program"),
            Configuration = Value(2, "configuration"),
            Test = Value(3, "test"),
            Name = Value(4, "name"),
            Trace = TraceLine < lines.Length ? string.Join('\n', lines[TraceLine..])
                : throw new FormatException($"line {TraceLine + 1} should begin the trace"),
        };
        return true;
    }

    /// <summary>Whether the report of a failed schedule is that of a deadlock, or of something that never ends.</summary>
    public static bool IsLiveness(string bug) => LivenessReport.IsMatch(bug);
}
