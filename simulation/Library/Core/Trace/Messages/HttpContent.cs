using System.Runtime.InteropServices;

namespace SimGraph.Simulation.Trace.Messages;

/// <summary>The headers and the beginning of the body of one HTTP message, in any version of the protocol.</summary>
/// <param name="bodyBytesMax">How much of the body is kept.</param>
internal sealed class HttpContent(int bodyBytesMax = MessageText.ExaminedMax)
{
    private const int HeadersMax = 200;
    private readonly List<(string Name, string Value)> _headers = [];
    private readonly List<byte> _body = [];
    private long _length;

    /// <summary>The value of a header, or null.</summary>
    public string? this[string name] => _headers.Find(header => header.Name.Equals(name, StringComparison.OrdinalIgnoreCase)).Value;

    /// <summary>The headers, one on each line, without the values of those that hold credentials.</summary>
    public string Headers => string.Join('\n', _headers.Where(header => !header.Name.StartsWith(':')).Select(header =>
        $"{header.Name}: {(IsSecret(header.Name) ? Secrets.Mask : header.Value)}"));

    public ReadOnlySpan<byte> Body => CollectionsMarshal.AsSpan(_body);

    public void AddHeader(string name, string value)
    {
        if (_headers.Count < HeadersMax)
        {
            _headers.Add((name, value));
        }
    }

    public void AddBody(ReadOnlySpan<byte> bytes)
    {
        _length += bytes.Length;
        _body.AddRange(bytes[..Math.Min(bytes.Length, bodyBytesMax - _body.Count)]);
    }

    /// <summary>Returns a message whose text is <paramref name="start"/> and a short form of the body.</summary>
    /// <param name="isFromClient">Whether it is a request.</param>
    /// <param name="end">The offset after its last byte.</param>
    /// <param name="start">The method and target, or the status.</param>
    /// <param name="request">The method and target of the request to which the message belongs.</param>
    /// <param name="isCut">Whether its end was never sent.</param>
    public ProtocolMessage ToMessage(bool isFromClient, int end, string start, string request, bool isCut)
    {
        ReadOnlySpan<byte> body = Body;

        // Secrets are recognized by their names, which a bare value and the parts of a multipart form do not have beside them.
        bool isHidden = (body is not [(byte)'{', ..] && Secrets.AreMentionedIn(request.Split('?')[0]))
            || this["content-type"]?.StartsWith("multipart/", StringComparison.OrdinalIgnoreCase) == true;
        string value = body.IsEmpty ? string.Empty
            : isHidden ? $" ({MessageText.Count(_length, "byte")})"
            : $" {MessageText.Value(body, _length)}";
        string text = MessageText.Line(start, 100) + value + (isCut ? " (incomplete)" : string.Empty);
        string shown = MessageText.Lines(isHidden ? string.Empty : MessageText.Printable(body) ?? string.Empty);
        return new ProtocolMessage(isFromClient, end, text) { IsCut = isCut, Detail = $"{MessageText.Lines(Headers)}\n\n{shown}".Trim() };
    }

    private static bool IsSecret(string name) => Secrets.AreMentionedIn(name)
        || (name.EndsWith("-key", StringComparison.OrdinalIgnoreCase) && !name.Contains("idempotency", StringComparison.OrdinalIgnoreCase));
}
