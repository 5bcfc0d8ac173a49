using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Calls;

/// <summary>A connection with HTTP/1. A refused call gets status 503, as from a proxy in front of the server.</summary>
internal sealed partial class HttpConversation : Conversation
{
    private readonly Http1Protocol _protocol = new();

    public static CallProtocol Traits { get; } = new("HTTP", ServerRole.Service);

    public override CallProtocol Protocol => Traits;

    public override bool Recognizes(ReadOnlySpan<byte> first) => _protocol.Read(first, []) is not null;

    public override bool IsComplete(ReadOnlySpan<byte> request) => _protocol.Read(request, []) is not [.., var last] || !IsCut(last);

    public override int? EndOfAnswer(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer) =>
        _protocol.Read(request, answer) is [.., var last] && (!last.IsAnswer || IsCut(last)) ? null : answer.Length;

    public override ObservedCall? Describe(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer)
    {
        if (_protocol.Read(request, answer) is not [var first, ..] messages || first.Text.Split(' ', '?') is not [var method, var path, ..])
        {
            return null;
        }

        ObservedCall call = Combine([$"{method} {Identifier.Replace(path, "/*")}"], messages, [0]);
        bool writes = method is "POST" or "PATCH" or "PUT" or "DELETE" && !Lookup.IsMatch(path);
        string headers = Encoding.Latin1.GetString(request.IndexOf("\r\n\r\n"u8) is >= 0 and var end ? request[..end] : request);
        return call with
        {
            Writes = writes,
            Faults = FaultsOf(canBeRefused: true),
            Effect = writes && method is "POST" or "PATCH" && !call.IsError ? call.Name : null,
            IdempotencyKey = KeyHeader.Match(headers) is { Success: true } key ? key.Groups[1].Value : null,
        };
    }

    public override byte[] Refuse(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer) =>
        [.. "HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\n\r\n"u8];

    /// <summary>A segment of a path with a digit or an address, unless it is a version.</summary>
    [GeneratedRegex("/(?!v[0-9.]+(?:/|$))[^/0-9@]*[0-9@][^/]*")]
    private static partial Regex Identifier { get; }

    /// <summary>The paths that conventionally take a POST although it can be repeated.</summary>
    [GeneratedRegex(
        "[/_:](?:token|introspect|search|query|lookup|validate|graphql|traces|metrics|logs)/?$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Lookup { get; }

    [GeneratedRegex(
        @"\n(?:[\w-]*idempoten[\w-]*|(?:repeatability|paypal)-request-id): *([^\r]+)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex KeyHeader { get; }
}
