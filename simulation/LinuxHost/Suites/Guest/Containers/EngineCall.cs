using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using SimGraph.Runtime.Network;
using static System.FormattableString;

namespace SimGraph.Hosting.Suites.Guest.Containers;

/// <summary>One HTTP request to the engine and its answer, after which the connection is closed.</summary>
internal sealed class EngineCall(IConnection connection, CancellationToken cancellationToken)
{
    public const string ApiVersion = "1.47";

    private const int BodyBytesMax = 64 << 20;
    private const int LineBytesMax = 16 << 10;
    private const int HeadersMax = 100;

    private readonly Dictionary<string, string> _headers = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, string> _query = new(StringComparer.Ordinal);
    private readonly byte[] _buffer = new byte[LineBytesMax];
    private Memory<byte> _unread;
    private bool _isChunked;

    public string Method { get; private set; } = string.Empty;

    /// <summary>The segments of the path, without the version.</summary>
    public string[] Path { get; private set; } = [];

    public byte[] Body { get; private set; } = [];

    public JsonObject Json => field ??= (Body is [] ? null : JsonNode.Parse(Body)?.AsObject()) ?? [];

    /// <summary>Returns null for a parameter that is missing or empty.</summary>
    public string? Query(string name) => _query.GetValueOrDefault(name) is { Length: > 0 } value ? value : null;

    public bool Flag(string name) => Query(name)?.ToUpperInvariant() is not (null or "0" or "NO" or "FALSE" or "NONE");

    public double? Number(string name) => Query(name) is { } text ? double.Parse(text, CultureInfo.InvariantCulture) : null;

    /// <exception cref="EndOfStreamException">The client has closed the connection.</exception>
    public async Task ReadAsync()
    {
        if ((await ReadLineAsync()).Split(' ') is not [var method, var target, _])
        {
            throw EngineException.BadRequest("malformed request line");
        }

        string[] parts = target.Split('?', 2);
        string[] path = Uri.UnescapeDataString(parts[0]).Split('/', StringSplitOptions.RemoveEmptyEntries);
        (Method, Path) = (method, path is [['v', >= '0' and <= '9', ..], .. var rest] ? rest : path);
        foreach (string[] pair in parts.Skip(1).SelectMany(static query => query.Split('&')).Select(static pair => pair.Split('=', 2)))
        {
            _query[pair[0]] = pair is [_, var value] ? WebUtility.UrlDecode(value) : string.Empty;
        }

        while ((await ReadLineAsync()).Split(':', 2) is [var name, var value])
        {
            _headers[name] = _headers.Count < HeadersMax ? value.Trim() : throw EngineException.BadRequest("too many headers");
        }

        using var body = new MemoryStream();
        await CopyAsync(body, long.Parse(_headers.GetValueOrDefault("Content-Length", "0"), CultureInfo.InvariantCulture));
        for (bool hasChunk = _headers.ContainsKey("Transfer-Encoding"); hasChunk; await ReadLineAsync())
        {
            long length = long.Parse((await ReadLineAsync()).Split(';')[0], NumberStyles.HexNumber, CultureInfo.InvariantCulture);
            await CopyAsync(body, length);
            hasChunk = length > 0;
        }

        Body = body.ToArray();
    }

    /// <exception cref="EndOfStreamException">The client has closed the connection.</exception>
    public async Task<string> ReadLineAsync()
    {
        int end;
        while ((end = _unread.Span.IndexOf((byte)'\n')) < 0)
        {
            await FillAsync();
        }

        string line = Encoding.UTF8.GetString(_unread.Span[..end]).TrimEnd('\r');
        _unread = _unread[(end + 1)..];
        return line;
    }

    public Task AnswerAsync(JsonNode json, HttpStatusCode status = HttpStatusCode.OK) =>
        AnswerAsync(status, "application/json", Encoding.UTF8.GetBytes($"{json.ToJsonString()}\n"));

    public Task AnswerAsync(HttpStatusCode status) => AnswerAsync(status, "text/plain", []);

    public Task AnswerAsync(HttpStatusCode status, string type, byte[] body, params string[] headers) => WriteAsync(
    [
        .. HeadOf(status, type, [Invariant($"Content-Length: {body.Length}"), "Connection: close", .. headers]),
        .. Method == "HEAD" ? [] : body,
    ]);

    /// <summary>Begins a stream. Logs are sent in chunks; <c>attach</c> and <c>exec</c> take over the connection.</summary>
    public async Task BeginStreamAsync(bool hasTerminal)
    {
        string type = $"application/vnd.docker.{(hasTerminal ? "raw" : "multiplexed")}-stream";
        await WriteAsync(Method switch
        {
            "GET" => HeadOf(HttpStatusCode.OK, type, "Connection: close", "Transfer-Encoding: chunked"),
            _ when _headers.ContainsKey("Upgrade") =>
                HeadOf(HttpStatusCode.SwitchingProtocols, type, "Connection: Upgrade", "Upgrade: tcp"),
            _ => HeadOf(HttpStatusCode.OK, type, "Connection: close"),
        });
        _isChunked = Method == "GET";
    }

    /// <summary>Writes a part of a stream. An empty part ends it.</summary>
    public async Task WriteAsync(byte[] bytes)
    {
        byte[] framed = _isChunked ? [.. Encoding.ASCII.GetBytes(Invariant($"{bytes.Length:x}\r\n")), .. bytes, .. "\r\n"u8] : bytes;
        await connection.WriteAsync(framed, cancellationToken);
    }

    public EngineException Unknown() =>
        EngineException.NotSimulated($"it calls {Method} /{string.Join('/', Path)} of the Docker Engine API, which is not simulated");

    private static byte[] HeadOf(HttpStatusCode status, string type, params string[] headers) => Encoding.ASCII.GetBytes(Invariant(
        $"HTTP/1.1 {(int)status} {status}\r\nApi-Version: {ApiVersion}\r\nContent-Type: {type}\r\n{string.Join("\r\n", headers)}\r\n\r\n"));

    private async Task CopyAsync(MemoryStream body, long length)
    {
        if (length > BodyBytesMax - body.Length)
        {
            throw EngineException.NotSimulated($"it sends more than {BodyBytesMax >> 20} MiB to the container engine");
        }

        while (length > 0)
        {
            if (_unread.IsEmpty)
            {
                await FillAsync();
            }

            int count = (int)Math.Min(length, _unread.Length);
            body.Write(_unread.Span[..count]);
            _unread = _unread[count..];
            length -= count;
        }
    }

    private async Task FillAsync()
    {
        int kept = _unread.Length < _buffer.Length ? _unread.Length : throw EngineException.BadRequest("a line is too long");
        _unread.CopyTo(_buffer);
        int count = await connection.ReadAsync(_buffer.AsMemory(kept), cancellationToken);
        _unread = count > 0 ? _buffer.AsMemory(0, kept + count) : throw new EndOfStreamException();
    }
}
