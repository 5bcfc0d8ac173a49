// If a service has an image, its health check runs inside that, except that the simulator itself makes the request of [CMD, nc, -z, HOST,
// PORT] and [CMD, curl, -f, URL] in a Compose service.
//
// For a preset, a health check with one of its clients, such as pg_isready or redis-cli, is replaced by that of the preset, and keeps its
// time limits.

using System.Text.RegularExpressions;
using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Systems.Compose.Images;

/// <summary>Reads health checks. Without an image their commands cannot run, so the simulator makes the same request itself.</summary>
internal static partial class HealthCommand
{
    /// <summary>Returns null if the default health applies.</summary>
    /// <param name="health">The key <c>healthcheck</c>, merged with that of the image.</param>
    /// <param name="variables">The variables of the container.</param>
    /// <param name="input">Receives a note if the command is not recognized.</param>
    /// <param name="server">The preset whose server the service runs, if any. Its own check stands for a command of its clients.</param>
    public static HealthCheck? Read(ComposeNode health, Interpolation variables, ComposeInput input, Preset? server)
    {
        if (health["disable"]?.AsBoolean() == true || health["test"] is not { } test)
        {
            return null;
        }

        string? script = WordsOf(test) switch
        {
            ["CMD-SHELL", .. var shell] => variables.Expand(string.Join(' ', shell), test.Line),
            ["CMD", .. var command] =>
                ShellWords.ScriptOf(command) is { } inner ? variables.Expand(inner, test.Line) : string.Join(' ', command),
            _ => null,
        };
        if (script is null)
        {
            return null;
        }

        if ((AddressOf(script) ?? ProbeOf(script, server)) is not { } address)
        {
            input.Note(test.Line, $"the health check {Spelling.Quote(script)} is not run; the default health applies");
            return null;
        }

        return WithTimes(CommandChecks.Defaults with { Address = address }, health);
    }

    /// <summary>Returns the check of a service that runs in its image; null if the default health applies.</summary>
    /// <param name="health">The key <c>healthcheck</c>, if the service has it.</param>
    /// <param name="inherited">The check of the image.</param>
    public static HealthCheck? ReadInImage(ComposeNode? health, HealthCheck? inherited)
    {
        string[] words = health?["test"] is { } test ? WordsOf(test) : [];
        if (health?["disable"]?.AsBoolean() == true || CommandChecks.Of(words, inherited) is not { } check)
        {
            return null;
        }

        // These need no process, so they are cheaper, and also work in an image without the program.
        if (check.Command is ["nc", "-z", _, _] or ["curl", "-f", _] && AddressOf(check.Address) is { } address)
        {
            check = check with { Address = address, Command = null };
        }

        return health is null ? check : WithTimes(check, health);
    }

    private static string[] WordsOf(ComposeNode test) => test.Text is not null ? ["CMD-SHELL", test.Text]
        : test.AsTexts() is [] or ["CMD" or "CMD-SHELL" or "NONE", ..] ? test.AsTexts()
        : throw test.Error("the list 'test' must start with CMD, CMD-SHELL or NONE");

    // As in Docker, 0 selects the default.
    private static HealthCheck WithTimes(HealthCheck check, ComposeNode health)
    {
        TimeSpan? Time(string key) => health[key]?.AsDuration() is { Ticks: > 0 } time ? time : null;
        return check with
        {
            Interval = Time("interval") ?? check.Interval,
            Timeout = Time("timeout") ?? check.Timeout,
            StartPeriod = Time("start_period") ?? check.StartPeriod,
            Retries = health["retries"]?.AsNumber(0) is > 0 and var retries ? retries : check.Retries,
        };
    }

    private static string? AddressOf(string script)
    {
        if (Request().Match(script) is { Success: true } request)
        {
            string text = request.Groups["url"].Value;
            if (!Uri.TryCreate(text.Contains("://", StringComparison.Ordinal) ? text : $"http://{text}", UriKind.Absolute, out Uri? url))
            {
                return null;
            }

            // Without --fail, curl succeeds at any status. The simulator's check does not use TLS.
            bool needsStatus = request.Groups["tool"].Value == "wget" || StatusTest().IsMatch(script[request.Index..]);
            string server = $"{HostOf(url.Host)}:{url.Port}";
            return needsStatus && url.Scheme == "http" ? $"http://{server}{url.PathAndQuery}" : $"tcp://{server}";
        }

        if (Connection().Match(script) is not { Success: true } connection)
        {
            return null;
        }

        string place = $"{HostOf(connection.Groups["host"].Value)}:{connection.Groups["port"].Value}";
        return RequestLine().Match(script) is { Success: true } line ? $"http://{place}{line.Groups[1].Value}" : $"tcp://{place}";
    }

    private static string? ProbeOf(string script, Preset? server) =>
        server is not null && Word().Matches(script).Any(word => server.Clients.Contains(word.Value)) ? server.Health.Address : null;

    private static string HostOf(string host) => host is "127.0.0.1" or "0.0.0.0" or "[::1]" ? "localhost" : host;

    [GeneratedRegex(@"\b(?<tool>curl|wget)\s(?:[^|;&]*?\s)??[""']?(?<url>(?:https?://|localhost\b|127\.0\.0\.1|0\.0\.0\.0)[^\s""'|;)]*)")]
    private static partial Regex Request();

    [GeneratedRegex(@"\s(?:-[A-Za-z]*f[A-Za-z]*|--fail[a-z-]*)(?:\s|$)|\bgrep\b|http_code")]
    private static partial Regex StatusTest();

    [GeneratedRegex(@"/dev/tcp/(?<host>[\w.-]+)/(?<port>[0-9]+)"
        + @"|\b(?:nc|ncat|netcat)\s(?:[^|;&]*?\s)?(?<host>\w[\w.-]*[A-Za-z.][\w.-]*)\s+(?<port>[0-9]+)\b")]
    private static partial Regex Connection();

    [GeneratedRegex(@"[\w-]+")]
    private static partial Regex Word();

    [GeneratedRegex(@"\bGET (/\S*) HTTP/")]
    private static partial Regex RequestLine();
}
