using System.Text.RegularExpressions;
using SimGraph;

namespace SimGraph.Rules.HttpFiles;

/// <summary>Reads a request that is written as a command line of curl, as Swagger UI and browsers copy it.</summary>
internal static partial class CurlCommand
{
    private const string Json = "application/json";

    [GeneratedRegex("""(?:'(?<text>[^']*)'|"(?:\\(?<text>["\\$])|(?<text>[^"]))*"|(?<text>\{\{[^{}]+\}\})|\\?(?<text>[^\s\\]))+""")]
    private static partial Regex Word();

    // These options do not change the request.
    [GeneratedRegex("^(?:-[sSkLivf]+|--(?:silent|show-error|insecure|location|include|verbose|fail|compressed|url))$")]
    private static partial Regex Ignored();

    /// <exception cref="UsageException">The command has no URL, or an option that is not supported.</exception>
    public static HttpEntry Read(int line, string command)
    {
        Queue<string> words = new(Word().Matches(command).Skip(1).Select(TextOf).Where(static word => !Ignored().IsMatch(word)));
        var entry = new HttpEntry(line, string.Empty, string.Empty);
        List<string> data = [];
        string type = "application/x-www-form-urlencoded";
        while (words.TryDequeue(out string? word))
        {
            switch (word)
            {
                case "-X" or "--request":
                    entry = entry with { Method = ValueOf(word) };
                    break;
                case ['-', 'X', .. var method]:
                    entry = entry with { Method = method };
                    break;
                case "-H" or "--header":
                    entry.Headers.Add(ValueOf(word));
                    break;
                case "-b" or "--cookie":
                    entry.Headers.Add($"Cookie: {ValueOf(word)}");
                    break;
                case "-u" or "--user":
                    entry.Headers.Add($"Authorization: Basic {ValueOf(word)}");
                    break;
                case "-d" or "--data" or "--data-ascii" or "--data-binary" or "--data-raw" or "--json":
                    string value = ValueOf(word);
                    data.Add(value is ['@', .. var file] && word != "--data-raw" ? $"< {file}" : value);
                    type = word == "--json" ? Json : type;
                    break;
                case not ['-', ..] when entry.Target is []:
                    entry = entry with { Target = word };
                    break;
                default:
                    throw new UsageException($"curl with {(word is ['-', ..] ? word.Split('=')[0] : "a second URL")} is not supported");
            }
        }

        return Complete(entry, data, type);

        string ValueOf(string option) => words.TryDequeue(out string? next) ? next : throw new UsageException($"{option} needs a value");
    }

    private static string TextOf(Match word) => word.Value is ['$', '\'', ..]
        ? throw new UsageException("curl with $'…' is not supported")
        : string.Concat(word.Groups["text"].Captures.Select(static part => part.Value));

    private static HttpEntry Complete(HttpEntry entry, List<string> data, string type)
    {
        if (entry.Target is [] || !entry.Headers.TrueForAll(static header => header.Contains(':', StringComparison.Ordinal)))
        {
            throw new UsageException("curl needs a URL, and headers of the form 'Name: value'");
        }

        if (data is not [])
        {
            entry.Body.Add(string.Join('&', data));
            entry.Headers.AddRange(entry.ContentType is [] ? [$"Content-Type: {type}"] : []);
        }

        return entry.Method is [] ? entry with { Method = data is [] ? "GET" : "POST" } : entry;
    }
}
