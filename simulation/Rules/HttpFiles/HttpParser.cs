using System.Text;
using System.Text.RegularExpressions;
using SimGraph;

namespace SimGraph.Rules.HttpFiles;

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
    private const string ScriptAdvice =
        "scripts do not run, except for simple assignments such as client.global.set(\"id\", response.body.id)";

    private readonly HttpFile _file;
    private readonly string[] _lines;
    private readonly HashSet<string> _usedNames;
    private int _index;

    private HttpParser(string path, string text)
    {
        (_file, _lines) = (new HttpFile(path), text.Split('\n'));
        _usedNames = [.. text.Split("{{").Skip(1).Select(static rest => rest.Split("}}")[0].Trim(' ', '%'))];
    }

    [GeneratedRegex(@"^@(?<name>[^\s=]+)\s*=\s*(?<value>.*)", Options)]
    private static partial Regex Variable();

    [GeneratedRegex(@"^(#+|//+)\s*@(?<name>[\w-]+)[\s=]*(?<value>.*)", Options)]
    private static partial Regex Directive();

    // Neither a title such as "Delete all users" nor the keyword `query` of GraphQL begins a request.
    [GeneratedRegex("""
        ^( (?<method>GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS|TRACE|(?-i:QUERY|run))\s+(?![\w\s]+\s\w+$)
         | (?=https?://|/|\{\{[^{}]+\}\}) )(?<url>\S.*)
        """, Options | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex RequestLine();

    [GeneratedRegex(@"(^|\s)HTTP/\d.*$", Options)]
    private static partial Regex Version();

    [GeneratedRegex(@"^([\w.!$*+^|~-]|\{\{[^{}]+\}\})+\s*:", Options)]
    private static partial Regex Header();

    [GeneratedRegex(@"^(>\s*\{%|>\s.*\.[jt]s$|>>!?\s+\S*[./]\S+$|<>\s|\?\?\s)", Options)]
    private static partial Regex Handler();

    // JSON, XML, an included file or a multipart body.
    [GeneratedRegex(@"^\s*([{\[<""]|--)", Options)]
    private static partial Regex StructuredBody();

    [GeneratedRegex("json|xml|urlencoded|multipart/", Options)]
    private static partial Regex StructuredType();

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

    public static bool IsComment(string line) => line.TrimStart() is ['#', ..] or ['/', '/', ..];

    private static bool HasContent(string line) => !string.IsNullOrWhiteSpace(line) && !IsComment(line);

    private void Report(string problem) => _file.Problems.Add((_index + 1, problem));

    private void ReadBlock()
    {
        // The separator itself may have the name.
        string? name =
            _index > 0 && Directive().Match(_lines[_index - 1].Trim()) is { Groups: [_, { Value: "name" }, var given] }
                ? given.Value
                : null;
        (string? jar, bool isUnderstood) = (string.Empty, true);
        List<ScriptAssignment> preparations = [];
        while (IsInBlock)
        {
            if (Directive().Match(Line) is { Groups: [_, var directive, var value] })
            {
                name = directive.Value == "name" ? value.Value : name;
                jar = directive.Value switch { "no-cookie-jar" => null, "cookie-jar" => value.Value, _ => jar };
            }
            else if (Line is ['<' or '>', ..])
            {
                preparations.AddRange(ReadScript());
            }
            else if (Line.StartsWith("curl ", StringComparison.OrdinalIgnoreCase))
            {
                ReadCurl(Annotate);
                continue;
            }
            else if (!IsComment(Line) && RequestLine().Match(Line) is { Groups: [_, var method, var url] }
                && (isUnderstood || method.Success))
            {
                string verb = method.Value switch { "" => "GET", HttpEntry.Run => HttpEntry.Run, var other => other.ToUpperInvariant() };
                ReadRequest(Annotate(new HttpEntry(++_index, verb, url.Value)));
                continue;
            }
            else if (Line is not [] && !IsComment(Line) && !TryReadVariable() && isUnderstood)
            {
                isUnderstood = false;
                Report("this is no HTTP request, variable or comment, and is skipped");
            }

            _index++;
        }

        HttpEntry Annotate(HttpEntry entry) => entry with { Name = name, CookieJar = jar, Preparations = preparations };
    }

    private void ReadCurl(Func<HttpEntry, HttpEntry> annotate)
    {
        int line = _index + 1;
        var command = new StringBuilder();
        for (; IsInBlock; _index++)
        {
            command.Append(IsComment(Line) || TryReadVariable() ? null : $"{_lines[_index]}\n");
        }

        try
        {
            _file.Entries.Add(annotate(CurlCommand.Read(line, command.ToString())));
        }
        catch (UsageException problem)
        {
            _file.Problems.Add((line, $"not sent: {problem.Message}"));
        }
    }

    private bool TryReadVariable()
    {
        if (Variable().Match(Line) is not { Groups: [_, var name, var value] })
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

        var url = new StringBuilder(Version().Replace(entry.Target, string.Empty).Trim());
        for (; IsInBlock && Line is not []; _index++)
        {
            if (IsComment(Line) || TryReadVariable())
            {
                continue;
            }

            if (Header().IsMatch(Line))
            {
                entry.Headers.Add(Line);
            }
            else if (entry.Headers is [] && ContinuesUrl(url))
            {
                url.Append(Version().Replace(Line, string.Empty).Trim());
            }
            else
            {
                break;
            }
        }

        if (IsInBlock && !MayFollowHeaders())
        {
            Report("this is no header of the form 'Name: value', so the body begins here");
        }

        _file.Entries.Add(entry with { Target = url.ToString() });
        ReadBody(entry);
    }

    private void ReadBody(HttpEntry entry)
    {
        bool isText = HasTextBody(entry.ContentType);
        bool isMultipart = entry.ContentType.StartsWith("multipart/", StringComparison.OrdinalIgnoreCase);
        bool keepsLines = isText || isMultipart || entry.ContentType.Contains("xml", StringComparison.OrdinalIgnoreCase);
        for (; IsInBlock; _index++)
        {
            if (Handler().IsMatch(Line))
            {
                entry.Assignments.AddRange(ReadScript());
            }
            else if (RequestLine().Match(Line).Groups is [_, { Success: true }, { Value: ['/' or '{', ..] or ['h', 't', 't', 'p', ..] }])
            {
                Report("this request counts as the body of the previous one. Put a line with ### before it");
                entry.Body.Add(_lines[_index]);
            }
            else if (keepsLines ? !(IsDefinition(isText) && TryReadVariable()) : !TryReadVariable() && !IsComment(Line))
            {
                entry.Body.Add(_lines[_index]);
            }
        }

        // The comments after a body belong to the next request. A text may begin with a line such as "# Title".
        int start = entry.Body.FindIndex(line => isText ? !string.IsNullOrWhiteSpace(line) : HasContent(line));
        int end = Math.Max(start, entry.Body.FindLastIndex(HasContent)) + 1;
        entry.Body.RemoveRange(end, entry.Body.Count - end);
        entry.Body.RemoveRange(0, Math.Max(0, start));
    }

    // In JSON and in a form, a line that looks like a comment or a variable is meant as one. In a text it may be content.
    private bool HasTextBody(string type)
    {
        if (StructuredType().IsMatch(type))
        {
            return false;
        }

        string? first = NextContent();
        bool isDeclared = type.StartsWith("text/", StringComparison.OrdinalIgnoreCase) && first is not ['<', ' ' or '@', ..];
        return isDeclared || (first is not null && !StructuredBody().IsMatch(first));
    }

    private bool ContinuesUrl(StringBuilder url)
    {
        bool beginsWithSeparator = Line[0] is '?' or '&' or '/';
        bool awaitsParameter = url is [.., '?' or '&'];
        return beginsWithSeparator || awaitsParameter || Version().IsMatch(Line);
    }

    private bool MayFollowHeaders() =>
        Line is [] || StructuredBody().IsMatch(Line) || Handler().IsMatch(Line) || RequestLine().IsMatch(Line);

    // Variables often follow a body, to name parts of its response. After a text, only one that the file uses counts.
    private bool IsDefinition(bool isText) => Variable().Match(Line) is { Groups: [_, var name, _] }
        && NextContent() is null && (!isText || _usedNames.Contains(name.Value));

    private string? NextContent() => _lines.Skip(_index).Select(static line => line.Trim())
        .TakeWhile(static line => !line.StartsWith("###", StringComparison.Ordinal) && !Handler().IsMatch(line))
        .FirstOrDefault(static line => HasContent(line) && !Variable().IsMatch(line));

    private List<ScriptAssignment> ReadScript()
    {
        int start = _index;
        if (!Line.Contains("{%", StringComparison.Ordinal))
        {
            Report(Line is ['>' or '<', '>', ..] ? "responses are neither saved nor compared with files" : ScriptAdvice);
            return [];
        }

        int end = Array.FindIndex(_lines, start, static line => line.Contains("%}", StringComparison.Ordinal));
        _index = Math.Max(start, end);
        var script = new HttpScript(string.Join('\n', _lines[start..(_index + 1)]).Split("{%")[1].Split("%}")[0]);
        if (end < 0 || !script.IsComplete)
        {
            _file.Problems.Add((start + 1, end < 0 ? "this script does not end with %}" : ScriptAdvice));
        }

        return script.Assignments;
    }
}
