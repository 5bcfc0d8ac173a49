using System.Text;
using System.Text.RegularExpressions;

namespace SimGraph.Hosting.Requests.HttpFiles;

// The three editors share no specification, so this accepts what any of them does. A block between two lines of ### has this form:
//
//   @variable = value        variables and comments
//   POST {{host}}/orders     the request line, which may continue in further lines
//   Content-Type: …          headers
//
//   { … }                    the body
//   > {% … %}                response handlers
//
// No library does this job, because the parser must continue after an error, and run without I/O inside a simulated process.
/// <summary>Reads an <see cref="HttpFile"/>. It never fails: whatever it does not understand becomes a problem of that file.</summary>
internal sealed partial class HttpParser
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;
    private const string ScriptAdvice = "scripts do not run. To use an answer, write {{NAME.response.body.$.member}}";

    private readonly HttpFile _file;
    private readonly string[] _lines;
    private int _index;

    private HttpParser(string path, string text) => (_file, _lines) = (new HttpFile(path), text.Split('\n'));

    [GeneratedRegex(@"^@(?<name>[^\s=]+)\s*=\s*(?<value>.*)", Options)]
    private static partial Regex Variable { get; }

    [GeneratedRegex(@"^(#+|//+)\s*@(?<name>[\w-]+)[\s=]*(?<value>.*)", Options)]
    private static partial Regex Directive { get; }

    [GeneratedRegex(
        @"^((?<method>GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS|TRACE|QUERY|(?-i:run))\s+|(?=https?://|/|\{\{\s*\w+\s*\}\}))(?<url>.+)",
        Options)]
    private static partial Regex RequestLine { get; }

    [GeneratedRegex(@"\sHTTP/\d.*$", Options)]
    private static partial Regex Version { get; }

    [GeneratedRegex(@"^([\w.-]+|\{\{[^{}]+\}\})\s*:", Options)]
    private static partial Regex Header { get; }

    [GeneratedRegex(@"^(>\s*\{%|>>?!?\s+\S+$|<>\s|\?\?\s)", Options)]
    private static partial Regex Handler { get; }

    [GeneratedRegex("""
        ^client\.global\.set\(\s*["'](?<variable>[^"']+)["']\s*,\s*
        response\.(body(?<path>(\.\w+|\[[^\]]+\])*)|headers\.valueOf\(["'](?<header>[\w-]+)["']\))\s*\)$
        """, Options | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Assignment { get; }

    private bool IsInBlock => _index < _lines.Length && !Line.StartsWith("###", StringComparison.Ordinal);

    private string Line => _lines[_index].Trim();

    /// <param name="path">See <see cref="HttpFile.Path"/>.</param>
    /// <param name="text">The content, with line feeds as line breaks.</param>
    public static HttpFile Parse(string path, string text)
    {
        var parser = new HttpParser(path, text);
        for (; parser._index < parser._lines.Length; parser._index++)
        {
            parser.ReadBlock();
        }

        return parser._file;
    }

    private static bool IsComment(string line) => line.TrimStart() is ['#', ..] or ['/', '/', ..];

    private void Report(string problem) => _file.Problems.Add((_index + 1, problem));

    private void ReadBlock()
    {
        // The separator itself may have the name.
        string? name =
            _index > 0 && Directive.Match(_lines[_index - 1].Trim()) is { Groups: [_, { Value: "name" }, var given] } ? given.Value : null;
        bool keepsCookies = true, isUnderstood = true;
        while (IsInBlock)
        {
            if (Directive.Match(Line) is { Groups: [_, var directive, var value] })
            {
                name = directive.Value == "name" ? value.Value : name;
                keepsCookies &= directive.Value != "no-cookie-jar";
            }
            else if (Line is ['<' or '>', ..])
            {
                ReadScript(entry: null);
            }
            else if (!IsComment(Line) && RequestLine.Match(Line) is { Groups: [_, var method, var url] })
            {
                string verb = method.Value switch { "" => "GET", HttpEntry.Run => HttpEntry.Run, var other => other.ToUpperInvariant() };
                ReadRequest(new HttpEntry(++_index, verb, url.Value) { Name = name, KeepsCookies = keepsCookies });
                continue;
            }
            else if (Line is not [] && !IsComment(Line) && !TryReadVariable() && isUnderstood)
            {
                isUnderstood = false;
                Report("this is no HTTP request, variable or comment, and is skipped");
            }

            _index++;
        }
    }

    private bool TryReadVariable()
    {
        if (Variable.Match(Line) is not { Groups: [_, var name, var value] })
        {
            return false;
        }

        _file.Variables.Add((_index + 1, name.Value, value.Value));
        return true;
    }

    private void ReadRequest(HttpEntry entry)
    {
        if (entry.Method == HttpEntry.Run)
        {
            _file.Entries.Add(entry);
            return;
        }

        var url = new StringBuilder(Version.Replace(entry.Target, string.Empty).Trim());
        for (; IsInBlock && Line is not []; _index++)
        {
            if (IsComment(Line) || TryReadVariable())
            {
                continue;
            }

            if (Header.IsMatch(Line))
            {
                entry.Headers.Add(Line);
            }
            else if (entry.Headers is [] && (Line[0] is '?' or '&' or '/' || url is [.., '?' or '&']))
            {
                url.Append(Version.Replace(Line, string.Empty).Trim());
            }
            else
            {
                break;
            }
        }

        _file.Entries.Add(entry with { Target = url.ToString() });
        ReadBody(entry);
    }

    private void ReadBody(HttpEntry entry)
    {
        // JSON has no comments, so a line that looks like one is meant as one. Other bodies lose only those around them.
        bool isJson = entry.Headers.Exists(static header => header.Contains("json", StringComparison.OrdinalIgnoreCase));
        for (; IsInBlock; _index++)
        {
            if (Handler.IsMatch(Line))
            {
                ReadScript(entry);
            }
            else if (RequestLine.Match(Line) is { Groups: [_, { Success: true }, { Value: ['/' or '{', ..] or ['h', 't', 't', 'p', ..] }] })
            {
                Report("this request counts as the body of the previous one. Put a line with ### before it");
                entry.Body.Add(_lines[_index]);
            }
            else if (!TryReadVariable() && !(isJson && IsComment(Line)))
            {
                entry.Body.Add(_lines[_index]);
            }
        }

        int end = entry.Body.FindLastIndex(HasContent) + 1;
        entry.Body.RemoveRange(end, entry.Body.Count - end);
        entry.Body.RemoveRange(0, Math.Max(0, entry.Body.FindIndex(HasContent)));

        static bool HasContent(string line) => !string.IsNullOrWhiteSpace(line) && !IsComment(line);
    }

    // Rider has no other way to use an answer than a script. So the statement that stores a part of it is understood.
    private void ReadScript(HttpEntry? entry)
    {
        int start = _index;
        if (!Line.Contains("{%", StringComparison.Ordinal))
        {
            Report(Line is ['>' or '<', '>', ..] ? "answers are neither saved nor compared with files" : ScriptAdvice);
            return;
        }

        _index = Math.Max(start, Array.FindIndex(_lines, start, static line => line.Contains("%}", StringComparison.Ordinal)));
        string code = string.Join('\n', _lines[start..(_index + 1)]).Split("{%")[1].Split("%}")[0];
        Match[] statements =
        [
            .. code.Split([';', '\n'], StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                .Where(static text => !IsComment(text)).Select(static text => Assignment.Match(text)),
        ];
        entry?.Assignments.AddRange(
            from statement in statements
            where statement.Success
            let part = statement.Groups["header"] is { Success: true } header ? $"headers.{header}" : $"body.${statement.Groups["path"]}"
            select (statement.Groups["variable"].Value, $"response.{part}"));
        if (entry is null || statements.Any(static statement => !statement.Success))
        {
            _file.Problems.Add((start + 1, ScriptAdvice));
        }
    }
}
