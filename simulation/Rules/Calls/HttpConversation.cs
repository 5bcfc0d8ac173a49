using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Calls;

/// <summary>A connection with HTTP/1. A refused call gets status 503, as from a proxy in front of the server.</summary>
internal sealed partial class HttpConversation : Conversation
{
    private const int NameMax = 100;

    private readonly Http1Protocol _protocol = new();

    public static CallProtocol Traits { get; } = new("HTTP", ServerRole.Service);

    public override CallProtocol Protocol => Traits;

    public override bool Recognizes(ReadOnlySpan<byte> first) => _protocol.Read(first, []) is not null;

    public override bool IsComplete(ReadOnlySpan<byte> request) => _protocol.Read(request, []) is not [.., var last] || !last.IsCut;

    public override int? EndOfAnswer(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer) =>
        _protocol.Read(request, answer) is [.., var last] && (!last.IsAnswer || last.IsCut) ? null : answer.Length;

    public override ObservedCall? Describe(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer)
    {
        if (_protocol.Read(request, answer) is not [{ IsFromClient: true }, ..] messages)
        {
            return null;
        }

        (string method, string target, var content) = Http1Protocol.ReadWholeRequest(request);
        string name = Identifier().Replace(MessageText.Line($"{method} {target.Split('?')[0]}", NameMax), "/*");
        ObservedCall call = Combine([name], messages, [0]) with
        {
            Faults = CallFault.OfRoundTrip(canBeRefused: true),
            SentToken = OAuthToken.SentIn(HeadOf(request)),
            IssuedToken = OAuthToken.IssuedIn(ResultIn(answer)),
        };

        // RFC 9110 says which methods are safe, and which are idempotent.
        if (method is "GET" or "HEAD" or "OPTIONS" or "TRACE" or "QUERY" or "CONNECT")
        {
            return call;
        }

        var body = new CallBody();
        body.Add(content.Body);
        string text = $"{HeadOf(request)}\n{Encoding.UTF8.GetString(body.Head)}";
        HttpQueue? queue = method == "POST" ? HttpQueue.Of(text) : null;

        // A client may ask for a token of its own as often as it likes.
        bool onlySignsIn = text.Contains("grant_type=client_credentials", StringComparison.Ordinal);
        if (onlySignsIn || (queue is not null && !queue.Sends(text)))
        {
            return call;
        }

        call = call with
        {
            Writes = true,
            Effect = call.IsError ? null : name,
            Address = target,
            Body = body.ToString(),
            Result = ResultIn(answer),
            Creates = answer.StartsWith("HTTP/1.1 201"u8) || answer.StartsWith("HTTP/1.1 202"u8),
            IsIdempotent = method is "PUT" or "DELETE",
            IdempotencyKey = method is "PUT" or "DELETE" ? $"{target} {body.Hash}" : KeyIn(request),
        };
        if (queue is null)
        {
            return call;
        }

        // The query has no part of the message, but may have a signature.
        string receiver = queue.ReceiverIn(text) ?? target.Split('?')[0];
        string? key = queue.IdentifierIn(text) is { } identifier ? $"{receiver} {identifier}" : call.IdempotencyKey;
        return call with { IsQueued = true, Address = receiver, IdempotencyKey = key };
    }

    public override void OnAnswered(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer)
    {
        if (answer.StartsWith("HTTP/1.1 101"u8) || request.StartsWith("CONNECT "u8))
        {
            Obstacle = CallGaps.Undecoded;
        }
    }

    public override byte[] Refuse(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer) =>
        [.. "HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\n\r\n"u8];

    /// <summary>Whether a header, written as <c>name:value</c>, lets a server recognize a repeated request.</summary>
    public static bool IsIdempotencyKey(string header) => KeyHeader().IsMatch($"\n{header}");

    private static string? ResultIn(ReadOnlySpan<byte> answer)
    {
        if (!answer.StartsWith("HTTP/1.1 200"u8))
        {
            return null;
        }

        var body = new CallBody();
        body.Add(Http1Protocol.ReadWholeAnswer(answer).Body);
        return body.ToString();
    }

    private static string HeadOf(ReadOnlySpan<byte> request)
    {
        int end = request.IndexOf("\r\n\r\n"u8);
        return Encoding.Latin1.GetString(end < 0 ? request : request[..end]);
    }

    private static string? KeyIn(ReadOnlySpan<byte> request)
    {
        Match key = KeyHeader().Match(HeadOf(request));
        return key.Success ? key.Groups[1].Value : null;
    }

    /// <summary>A segment of a path with a digit or an address, unless it is a version.</summary>
    [GeneratedRegex("/(?!v[0-9.]+(?:/|$))[^/0-9@]*[0-9@][^/]*")]
    private static partial Regex Identifier();

    [GeneratedRegex(
        @"\n(?:[\w-]*idempoten[\w-]*|(?:repeatability|paypal)-request-id): *([^\r]+)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex KeyHeader();
}
