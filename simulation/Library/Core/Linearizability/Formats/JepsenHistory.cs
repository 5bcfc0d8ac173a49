// Jepsen writes one event per line. A line is either a map from history.edn, with its entries in any order:
//
//   {:index 0, :time 3291485, :process 0, :type :invoke, :f :write, :value 1}
//
// or a log line, which may start with the time and the thread:
//
//   INFO  jepsen.util - 3    :invoke :cas    [3 0]
//   2023-11-08 20:02:38,144{GMT}	INFO	[jepsen worker 3] jepsen.util: 3	:invoke	:cas	[3 0]

namespace SimGraph.Simulation.Linearizability.Formats;

/// <summary>Reads Jepsen events, skipping those of the nemesis.</summary>
internal static class JepsenHistory
{
    private const string Nemesis = ":nemesis";
    private const string Logger = "jepsen.util";

    /// <summary>Whether a line begins like an event. Its value may still look like JSON.</summary>
    public static bool IsEvent(string line) =>
        line.AsSpan().TrimStart() is ['{', ':', ..] || line.StartsWith("#jepsen.", StringComparison.Ordinal)
        || (!line.StartsWith('{') && line.Contains(Logger, StringComparison.Ordinal));

    /// <exception cref="HistoryFormatException">A line cannot be parsed, or there are no events.</exception>
    public static IEnumerable<JepsenEvent> Read(IEnumerable<string> lines)
    {
        int number = 0;
        bool isEmpty = true;
        foreach (string line in lines)
        {
            number++;
            string text = LogLine.Of(line).Text;
            if (!string.IsNullOrWhiteSpace(text) && ReadLine(number, text) is { } read)
            {
                isEmpty = false;
                yield return read;
            }
        }

        if (isEmpty)
        {
            throw new HistoryFormatException(Math.Max(1, number), "the history has no operation");
        }
    }

    private static JepsenEvent? ReadLine(int number, string line)
    {
        ReadOnlySpan<char> text = line.AsSpan().Trim();
        try
        {
            return text[0] is '{' or '#' ? ReadMap(number, text) : ReadLog(number, text);
        }
        catch (HistoryFormatException exception)
        {
            throw exception.WithCauseIn(line);
        }
    }

    private static JepsenEvent? ReadMap(int number, ReadOnlySpan<char> text)
    {
        var cursor = new EdnCursor(number, text);
        if (cursor.Value() is not Dictionary<string, object?> map)
        {
            throw cursor.Wrong("an event is a map, such as {:process 0, :type :invoke, :f :read, :value nil}");
        }

        if (!cursor.IsAtEnd)
        {
            throw cursor.Wrong("nothing more was expected after the map");
        }

        object? process = map.GetValueOrDefault(":process");
        return process is EdnWord { Text: Nemesis }
            ? null
            : new JepsenEvent(
                number, Client(cursor, process), Keyword(cursor, map, ":type"), Keyword(cursor, map, ":f"), map.GetValueOrDefault(":key"),
                map.GetValueOrDefault(":value"), IsMap: true);
    }

    private static string Keyword(EdnCursor cursor, Dictionary<string, object?> map, string name) =>
        map.GetValueOrDefault(name) is EdnWord word ? word.Text : throw cursor.Wrong($"{name} is missing, or not a keyword");

    private static JepsenEvent? ReadLog(int number, ReadOnlySpan<char> text)
    {
        int logger = text.IndexOf(Logger, StringComparison.Ordinal);
        if (logger < 0 || !text[..logger].Contains("INFO", StringComparison.Ordinal))
        {
            throw new HistoryFormatException(number, $"neither an event in JSON, nor a map, nor an INFO line of {Logger}");
        }

        ReadOnlySpan<char> message = text[(logger + Logger.Length)..].TrimStart();
        var cursor = new EdnCursor(
            number, message.StartsWith("- ", StringComparison.Ordinal) || message.StartsWith(':') ? message[1..] : message);
        object? process = cursor.Value();
        if (process is EdnWord { Text: Nemesis })
        {
            return null;
        }

        int client = Client(cursor, process);
        string type = cursor.Value()?.ToString() ?? string.Empty;
        string function = cursor.Value()?.ToString() ?? string.Empty;
        object? value = cursor.IsAtEnd && type != ":invoke" ? null : cursor.Value();
        if (!cursor.IsAtEnd && type != ":info")
        {
            throw cursor.Wrong("nothing more was expected after the value");
        }

        return new JepsenEvent(number, client, type, function, Key: null, value, IsMap: false);
    }

    private static int Client(EdnCursor cursor, object? process) =>
        process is long and >= 0 and <= int.MaxValue ? (int)(long)process : throw cursor.Wrong($"there is no client '{process ?? "nil"}'");
}
