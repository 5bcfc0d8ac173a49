using System.Globalization;
using System.Runtime.InteropServices;

namespace SimGraph.Simulation.Trace.Messages;

/// <summary>One direction of a stream of HTTP/2: a request or an answer, or the messages of a gRPC call.</summary>
/// <param name="messages">Receives the messages of the connection.</param>
/// <param name="isFromClient">Whether this is the request.</param>
/// <param name="request">For an answer, the other direction, if it is known.</param>
internal sealed class Http2Call(List<ProtocolMessage> messages, bool isFromClient, Http2Call? request)
{
    private const int PrefixBytes = 5;

    private static readonly string[] GrpcStatuses =
    [
        "OK", "CANCELLED", "UNKNOWN", "INVALID_ARGUMENT", "DEADLINE_EXCEEDED", "NOT_FOUND", "ALREADY_EXISTS", "PERMISSION_DENIED",
        "RESOURCE_EXHAUSTED", "FAILED_PRECONDITION", "ABORTED", "OUT_OF_RANGE", "UNIMPLEMENTED", "INTERNAL", "UNAVAILABLE", "DATA_LOSS",
        "UNAUTHENTICATED",
    ];

    // The prefix and the beginning of the gRPC message that is being read.
    private readonly List<byte> _item = [];
    private long _itemMissing = PrefixBytes;
    private int _items;
    private int _first = -1;
    private int _end;
    private bool _hasEnded;

    public HttpContent Content { get; private set; } = new();

    /// <summary>The method and target of the request, or the name of the gRPC method.</summary>
    public string Name => request?.Name ?? (IsGrpc ? Content[":path"]?.TrimStart('/') : $"{Content[":method"]} {Content[":path"]}") ?? "";

    /// <summary>The position of the first message of the request; -1 if there is none.</summary>
    public int Request => isFromClient ? _first : request?.Request ?? -1;

    public bool IsGrpc => Content["content-type"]?.StartsWith("application/grpc", StringComparison.Ordinal) == true;

    public void AddData(ReadOnlySpan<byte> data, int end)
    {
        if (!IsGrpc)
        {
            Content.AddBody(data);
            return;
        }

        while (!data.IsEmpty)
        {
            int taken = (int)Math.Min(data.Length, _itemMissing);
            _item.AddRange(data[..Math.Min(taken, MessageText.ExaminedMax - _item.Count)]);
            data = data[taken..];
            _itemMissing -= taken;
            if (_itemMissing == 0 && _item.Count == PrefixBytes)
            {
                _itemMissing = new ByteReader(CollectionsMarshal.AsSpan(_item)[1..]).Number(4);
            }

            if (_itemMissing == 0)
            {
                AddItem(end);
            }
        }
    }

    /// <summary>Notes the end of a frame of this stream.</summary>
    public void Advance(int end, bool isLast)
    {
        _end = end;
        if (Content[":status"] is ['1', ..])
        {
            messages.Add(new ProtocolMessage(false, end, MessageText.Line(Content[":status"]!)) { IsRoutine = true });
            Content = new HttpContent();
        }
        else if (isLast)
        {
            Finish(isCut: false);
        }
    }

    /// <summary>Adds what remains to be said when the stream or the connection ends.</summary>
    public void Finish(bool isCut)
    {
        if (_hasEnded)
        {
            return;
        }

        _hasEnded = true;
        if (!IsGrpc)
        {
            string status = Content[":status"] ?? string.Empty;
            Add(Content.ToMessage(isFromClient, _end, isFromClient ? Name : status, Name, isCut) with { IsError = status is [>= '4', ..] });
        }
        else if (isFromClient && _items == 0)
        {
            Add(new ProtocolMessage(true, _end, MessageText.Line(Name) + (_item.Count > 0 ? " (incomplete)" : null)));
        }
        else if (isFromClient && !isCut && _end > messages[^1].End)
        {
            messages.Add(new ProtocolMessage(true, _end, "end of the request") { IsRoutine = true });
        }
        else if (!isFromClient && !isCut)
        {
            AddStatus();
        }
    }

    private void AddItem(int end)
    {
        ReadOnlySpan<byte> item = CollectionsMarshal.AsSpan(_item);
        long length = new ByteReader(item[1..]).Number(4);

        // Fields have no names here, so only the name of the method can show that they are secret.
        bool isShown = item[0] == 0 && length == item.Length - PrefixBytes && !Secrets.AreMentionedIn(Name);
        string? fields = isShown ? ProtobufText.Of(item[PrefixBytes..]) ?? MessageText.Value(item[PrefixBytes..], length) : null;
        string text = MessageText.Line(fields ?? $"({MessageText.Count(length, "byte")})", MessageText.ValueMax);
        Add(new ProtocolMessage(isFromClient, end, isFromClient ? $"{MessageText.Line(Name, 100)} {text}" : text)
        {
            Detail = $"{(_items == 0 ? MessageText.Lines(Content.Headers) : null)}\n\n{MessageText.Lines(fields ?? string.Empty)}".Trim(),
        });
        _item.Clear();
        (_itemMissing, _items) = (PrefixBytes, _items + 1);
    }

    private void AddStatus()
    {
        bool isKnown = int.TryParse(Content["grpc-status"], NumberStyles.None, CultureInfo.InvariantCulture, out int code);
        string status = (isKnown ? GrpcStatuses.ElementAtOrDefault(code) : null) ?? "UNKNOWN";
        if (status == "OK" && _items == 1 && request?._items == 1)
        {
            // The client of a unary call receives the result only with the status.
            messages[_first] = messages[_first] with { End = _end, Text = $"OK {messages[_first].Text}" };
            return;
        }

        string text = Content["grpc-message"] is { Length: > 0 } reason ? $"{status}: {Uri.UnescapeDataString(reason)}" : status;
        string detail = MessageText.Lines(Content.Headers);
        Add(new ProtocolMessage(false, _end, MessageText.Line(text)) { IsError = status != "OK", Detail = detail });
    }

    private void Add(ProtocolMessage message)
    {
        _first = _first < 0 ? messages.Count : _first;
        messages.Add(isFromClient ? message : message with { IsAnswer = true, Request = Request });
    }
}
