using System.Text;
using System.Text.RegularExpressions;
using SimGraph;

namespace SimGraph.Rules.HttpFiles;

// An .http file has no assertions, and people keep requests in it that are meant to be refused. So no answer ends a file. Only a request
// that cannot be built is left out, with a message.
/// <summary>Sends the requests of <c>.http</c> files in their order, and keeps their cookies.</summary>
/// <param name="application">Receives every request, whatever host it names.</param>
/// <param name="environment">See <see cref="HttpEnvironment"/>.</param>
internal sealed partial class HttpPlayer(IWebApplication application, string? environment)
{
    private const int EntriesMax = 1000;

    private readonly HttpVariables _variables = new(application, environment);
    private readonly List<(string? Jar, string Cookie)> _cookies = [];
    private readonly Stack<string> _running = [];
    private int _entries;

    /// <summary>What has been left out, each with its file and its line.</summary>
    public List<string> Problems { get; } = [];

    [GeneratedRegex(@"^(\w+://)?[^/?]*/*|#.*")]
    private static partial Regex HostAndFragment();

    [GeneratedRegex(@"^<(@\w*)?\s+(\S.*)")]
    private static partial Regex IncludedFile();

    [GeneratedRegex(@"(?<=^Authorization:Basic )([^\s:]+)[\s:](.*)", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex PlainLogin();

    // The editors do not send these headers, but compute a login or a body from them.
    [GeneratedRegex(
        @"^(?:Authorization:(?:Digest|AWS|COGNITO)(?= [^\s=]+ )|X-Request-Type:GraphQL)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Instruction();

    [GeneratedRegex(@"(\{\{[^{}]+\}\})|\s*([=&])\s*")]
    private static partial Regex FormSeparator();

    /// <param name="path">The path from the folder of the project.</param>
    /// <param name="text">The content of a generated file; null to read the user's.</param>
    public List<Exchange> Play(string path, string? text = null)
    {
        _entries = 0;
        return Try(path, () => PlayFile(path, text));
    }

    /// <summary>Returns a client that continues with the same cookies and earlier responses.</summary>
    public HttpPlayer Copy()
    {
        var copy = new HttpPlayer(application, environment);
        copy._cookies.AddRange(_cookies);
        copy._variables.Continue(_variables);
        return copy;
    }

    /// <summary>Returns the only request of a generated text, without sending it; null if it lacks a value.</summary>
    public HttpMessage? Compose(string text)
    {
        HttpFile file = HttpParser.Parse("generated", text);
        try
        {
            _variables.MoveTo(file, file.Entries[0]);
            return Build(file, file.Entries[0]);
        }
        catch (UsageException)
        {
            return null;
        }
    }

    private List<Exchange> Try(string place, Func<List<Exchange>> send)
    {
        try
        {
            return send();
        }
        catch (UsageException problem)
        {
            Problems.Add($"{place}: not sent: {problem.Message}");
            return [];
        }
    }

    private List<Exchange> PlayFile(string path, string? text)
    {
        bool isOfUser = text is null;
        text ??= HttpEnvironment.ReadText(application, path) ?? throw new UsageException($"there is no file {path}");
        HttpFile file = HttpParser.Parse(path, text);
        if (_running.Contains(text) || (_entries += file.Entries.Count) > EntriesMax)
        {
            throw new UsageException(_running.Contains(text) ? $"{path} runs itself" : $"there are more than {EntriesMax} requests");
        }

        string[] defaults = isOfUser ? [.. new HttpEnvironment(application, environment).DefaultHeadersOf(file)] : [];
        file.Entries.ForEach(entry => entry.AddMissingHeaders(defaults));
        Problems.AddRange(file.Problems.Select(problem => $"{path}:{problem.Line}: {problem.Text}"));
        _running.Push(text);
        List<Exchange> sent = [.. file.Entries.SelectMany((entry, index) => Try($"{path}:{entry.Line}", () => Play(file, entry, index)))];
        _running.Pop();
        return sent;
    }

    private List<Exchange> Play(HttpFile file, HttpEntry entry, int index)
    {
        if (entry.Method == HttpEntry.Run)
        {
            return entry.Target is ['#', ..] or [.., ')']
                ? throw new UsageException("only whole files can be run, without other values for their variables")
                : PlayFile(Locate(file, entry.Target), null);
        }

        _variables.MoveTo(file, entry);
        Exchange exchange = application.Send(Build(file, entry)) with
        {
            Place = $"{file.Path}:{entry.Line}",
            Name = $"{string.Concat(Path.GetFileNameWithoutExtension(file.Path).Where(char.IsLetterOrDigit))}_{index + 1}",
        };
        Problems.AddRange(_variables.Undefined.Select(name => $"{exchange.Place}: {name} is not defined, and is sent as it is"));
        _variables.Remember(entry, exchange);
        _cookies.AddRange(from cookie in exchange.Response.Cookies where entry.CookieJar is not null select (entry.CookieJar, cookie));
        return [exchange];
    }

    // A generated file names others by their paths in the project, so that it works wherever it is kept.
    private string Locate(HttpFile file, string relative) =>
        application.ReadFile(file.Beside(relative)) is null ? relative : file.Beside(relative);

    private HttpMessage Build(HttpFile file, HttpEntry entry)
    {
        var request = new HttpMessage([.. entry.Headers.Select(HeaderOf)], [])
        {
            Method = entry.Method,
            Path = $"/{HostAndFragment().Replace(_variables.ReplaceInUrl(entry.Target), string.Empty)}",
        };
        if (Array.Find(request.Headers, Instruction().IsMatch) is { } header)
        {
            throw new UsageException($"{Instruction().Match(header).Value.Split(':')[1]} is not supported");
        }

        request = WithJar(request, entry.CookieJar);
        return request with { Body = BodyOf(file, entry, request.ValuesOf("Content-Type").FirstOrDefault(string.Empty)) };
    }

    // A request that names its login still needs the cookie of its session.
    private HttpMessage WithJar(HttpMessage request, string? jar)
    {
        string[] own = [.. request.ValuesOf("Cookie").SelectMany(static line => line.Split(';', StringSplitOptions.TrimEntries))];
        IEnumerable<string> latest =
            from one in _cookies where one.Jar == jar group one.Cookie by NameOf(one.Cookie) into all select all.Last();
        string[] added = [.. latest.Where(static cookie => cookie.Split('=', 2) is [_, not []]).ExceptBy(own.Select(NameOf), NameOf)];
        IEnumerable<string> others = request.Headers.Where(static line => !line.StartsWith("Cookie:", StringComparison.OrdinalIgnoreCase));
        return added is [] ? request : request with { Headers = [.. others, $"Cookie:{string.Join("; ", own.Concat(added))}"] };

        static string NameOf(string cookie) => cookie.Split('=')[0];
    }

    private string HeaderOf(string line) => PlainLogin().Replace(
        string.Join(':', _variables.Replace(line).Split(':', 2, StringSplitOptions.TrimEntries)),
        static login => Convert.ToBase64String(Encoding.UTF8.GetBytes($"{login.Groups[1]}:{login.Groups[2]}")));

    private byte[] BodyOf(HttpFile file, HttpEntry entry, string type)
    {
        if (type.Contains("x-www-form-urlencoded", StringComparison.OrdinalIgnoreCase))
        {
            string form = string.Concat(entry.Body.Where(static line => !HttpParser.IsComment(line))).Trim();
            return IncludedFile().IsMatch(form)
                ? BytesOf(file, form)
                : Encoding.UTF8.GetBytes(_variables.ReplaceInForm(FormSeparator().Replace(form, "$1$2")));
        }

        byte[] lineBreak = type.Contains("multipart/", StringComparison.OrdinalIgnoreCase) ? [.. "\r\n"u8] : [.. "\n"u8];
        List<string> lines = type.Contains("ndjson", StringComparison.OrdinalIgnoreCase) ? [.. entry.Body, string.Empty] : entry.Body;
        return [.. lines.SelectMany(line => lineBreak.Concat(BytesOf(file, line))).Skip(lineBreak.Length)];
    }

    private byte[] BytesOf(HttpFile file, string line)
    {
        if (IncludedFile().Match(line.Trim()) is not { Groups: [_, var hasVariables, var name] })
        {
            return Encoding.UTF8.GetBytes(_variables.Replace(line));
        }

        string path = Locate(file, _variables.Replace(name.Value));
        byte[] content = application.ReadFile(path) ?? throw new UsageException($"there is no file {path}");
        if (hasVariables.Value == "@latin1")
        {
            return Encoding.UTF8.GetBytes(_variables.Replace(Encoding.Latin1.GetString(content)));
        }

        bool isTemplate = hasVariables.Success || Path.GetExtension(path) == ".json";
        return isTemplate ? Encoding.UTF8.GetBytes(_variables.Replace(HttpEnvironment.ReadText(application, path)!)) : content;
    }
}
