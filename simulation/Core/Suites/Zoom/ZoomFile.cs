// The calls of a component in a window of a simulated run, as JSON lines: the header, then the calls in order. `simgraph zoom` writes and
// reads the file. The rewritten test program reads it and replays the calls.
//
// Environment variables pass the path of the file, the path for the verdict, and the number of schedules to the test program.

using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace SimGraph.Simulation.Suites.Zoom;

/// <summary>The calls of one component of one machine.</summary>
internal sealed record ZoomFile(ZoomHead Head, IReadOnlyList<ZoomCall> Calls)
{
    public const string Extension = ".zoom";

    /// <summary>Holds the path of the file that is replayed.</summary>
    public const string FileVariable = "SIMGRAPH_ZOOM_FILE";

    /// <summary>Holds the total number of schedules for all instances of the component.</summary>
    public const string SchedulesVariable = "SIMGRAPH_ZOOM_SCHEDULES";

    /// <summary>Holds the path of the file for the result of the replay.</summary>
    public const string VerdictVariable = "SIMGRAPH_ZOOM_VERDICT";

    /// <summary>More calls would make schedules so long that few could be explored.</summary>
    public const int CallsMax = 1000;

    /// <summary>The components that can be replayed under Coyote.</summary>
    public static IReadOnlyList<string> Components { get; } = ["wal", "inbox"];

    /// <summary>How often the component was opened.</summary>
    public int Lives => Calls.Count(static call => call.Call == ZoomCall.Open);

    public string ToText() =>
        string.Concat(
            Calls.Select(static call => JsonSerializer.Serialize(call, ZoomJson.Default.ZoomCall))
                .Prepend(JsonSerializer.Serialize(Head, ZoomJson.Default.ZoomHead)).Select(static line => line + "\n"));

    /// <exception cref="FormatException">A line is malformed.</exception>
    public static ZoomFile Parse(string text)
    {
        string[] lines = text.ReplaceLineEndings("\n").TrimEnd('\n').Split('\n');
        ZoomHead head = Read(lines, 0, ZoomJson.Default.ZoomHead);
        Check(head.Format == ZoomHead.CurrentFormat, 0, $"the format is '{head.Format}', not '{ZoomHead.CurrentFormat}'");
        Check(Components.Contains(head.Component), 0, $"there is no component '{head.Component}'");
        Check(lines.Length <= (2 * CallsMax) + 1, lines.Length - 1, $"more than {CallsMax} calls");
        var calls = new List<ZoomCall>();
        var lives = new HashSet<int>();
        for (int line = 1; line < lines.Length; line++)
        {
            ZoomCall call = Read(lines, line, ZoomJson.Default.ZoomCall);
            Check(calls.Count == 0 || call.Number > calls[^1].Number, line, "the numbers must grow");
            bool opens = call.Call == ZoomCall.Open;
            Check(
                opens ? lives.Add(call.Life) : lives.Contains(call.Life), line,
                opens ? $"life {call.Life} has begun already" : $"life {call.Life} has not begun with '{ZoomCall.Open}'");
            calls.Add(call);
        }

        return new ZoomFile(head, calls);
    }

    private static T Read<T>(string[] lines, int line, JsonTypeInfo<T> type)
    {
        try
        {
            return JsonSerializer.Deserialize(lines[line], type) ?? throw new FormatException($"line {line + 1}: nothing");
        }
        catch (JsonException exception)
        {
            throw new FormatException($"line {line + 1}: {exception.Message}", exception);
        }
    }

    private static void Check(bool condition, int line, string problem)
    {
        if (!condition)
        {
            throw new FormatException($"line {line + 1}: {problem}");
        }
    }
}
