using System.Runtime.InteropServices;

namespace SimGraph.Simulation.Trace.Messages;

/// <summary>Decodes the frames of one direction of an HTTP/2 connection (RFC 9113).</summary>
/// <param name="messages">Receives the messages of the connection.</param>
/// <param name="requests">For the server's direction, that of the client, which has been read; otherwise null.</param>
internal sealed class Http2Frames(List<ProtocolMessage> messages, Http2Frames? requests)
{
    private const int HeaderBytes = 9;

    private static readonly string[] Errors =
    [
        "NO_ERROR", "PROTOCOL_ERROR", "INTERNAL_ERROR", "FLOW_CONTROL_ERROR", "SETTINGS_TIMEOUT", "STREAM_CLOSED", "FRAME_SIZE_ERROR",
        "REFUSED_STREAM", "CANCEL", "COMPRESSION_ERROR", "CONNECT_ERROR", "ENHANCE_YOUR_CALM", "INADEQUATE_SECURITY", "HTTP_1_1_REQUIRED",
    ];

    private readonly SortedDictionary<long, Http2Call> _calls = [];
    private readonly HeaderTable _table = new();
    private readonly List<byte> _block = [];
    private bool _blockEndsStream;

    private enum Frame
    {
        Data = 0,
        Headers = 1,
        Reset = 3,
        Settings = 4,
        Ping = 6,
        GoAway = 7,
        WindowUpdate = 8,
        Continuation = 9,
    }

    [Flags]
    private enum Marks
    {
        None = 0,
        EndStream = 1,
        EndHeaders = 4,
        Padded = 8,
        Priority = 32,
    }

    private bool IsFromClient => requests is null;

    public void Read(ReadOnlySpan<byte> bytes, int start)
    {
        var reader = new ByteReader(bytes);
        reader.Take(start);
        while (reader.Rest.Length >= HeaderBytes)
        {
            (long length, var type, var marks) = (reader.Number(3), (Frame)reader.Number(1), (Marks)reader.Number(1));
            long stream = reader.Number(4) & int.MaxValue;
            var body = new ByteReader(reader.Take(length));
            if (type is Frame.Data or Frame.Headers or Frame.Continuation)
            {
                ReadContent(type, reader.IsCut ? (marks & ~Marks.EndStream) | Marks.EndHeaders : marks, stream, ref body, reader.Position);
            }
            else if (!reader.IsCut)
            {
                ReadControl(type, stream, ref body, reader.Position);
            }
        }

        foreach (Http2Call call in _calls.Values)
        {
            call.Finish(isCut: true);
        }
    }

    private void ReadContent(Frame type, Marks marks, long stream, ref ByteReader body, int end)
    {
        if (!_calls.TryGetValue(stream, out Http2Call? call))
        {
            _calls[stream] = call = new Http2Call(messages, IsFromClient, requests?._calls.GetValueOrDefault(stream));
        }

        long padding = marks.HasFlag(Marks.Padded) ? body.Number(1) : 0;
        body.Take(type == Frame.Headers && marks.HasFlag(Marks.Priority) ? 5 : 0);
        ReadOnlySpan<byte> content = body.Take(Math.Max(0, body.Rest.Length - padding));
        if (type == Frame.Data)
        {
            call.AddData(content, end);
            call.Advance(end, marks.HasFlag(Marks.EndStream));
            return;
        }

        _blockEndsStream = type == Frame.Headers ? marks.HasFlag(Marks.EndStream) : _blockEndsStream;
        _block.AddRange(content);
        if (marks.HasFlag(Marks.EndHeaders))
        {
            _table.Read(CollectionsMarshal.AsSpan(_block), call.Content);
            _block.Clear();
        }

        call.Advance(end, _blockEndsStream && marks.HasFlag(Marks.EndHeaders));
    }

    private void ReadControl(Frame type, long stream, ref ByteReader body, int end)
    {
        if (type is not (Frame.Reset or Frame.GoAway))
        {
            string name = type switch
            {
                Frame.Settings => "SETTINGS",
                Frame.Ping => "PING",
                Frame.WindowUpdate => "WINDOW_UPDATE",
                _ => "control frame",
            };
            messages.Add(new ProtocolMessage(IsFromClient, end, name) { IsRoutine = true });
            return;
        }

        body.Take(type == Frame.GoAway ? 4 : 0);
        int code = (int)body.Number(4);
        Http2Call? call = type == Frame.Reset ? (requests ?? this)._calls.GetValueOrDefault(stream) : null;
        string text = $"{(type == Frame.Reset ? "RST_STREAM" : "GOAWAY")} {Errors.ElementAtOrDefault(code)} {call?.Name}";
        bool isAnswer = call is not null && !IsFromClient && code != 0;
        messages.Add(new ProtocolMessage(IsFromClient, end, MessageText.Line(text))
        {
            IsAnswer = isAnswer,
            Request = isAnswer ? call!.Request : -1,
            IsError = code != 0,
            IsRoutine = code == 0 && (type == Frame.Reset || IsFromClient),
        });
    }
}
