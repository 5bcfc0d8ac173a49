// A stream of objects, one a line, whose last line is {"end":…} if it is whole, and {"error":…} if it is not. Lines are sent together
// while more are there to be sent, and at once when there are not.

using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;

namespace SimGraph.Http.Json;

/// <summary>Writes JSON lines as an answer. Used once.</summary>
internal sealed class JsonLines(IHttpExchange exchange)
{
    /// <summary>Nothing here is put into a page: an apostrophe may stay one.</summary>
    public static readonly JsonWriterOptions WriterOptions = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private const int SendBytes = 32 * 1024;
    private const byte LineFeed = (byte)'\n';

    private readonly ArrayBufferWriter<byte> _buffer = new();

    /// <summary>True once the answer has begun: no other one can be given.</summary>
    public bool HasBegun { get; private set; }

    /// <summary>Adds a line; sends when there are enough.</summary>
    public async ValueTask AddAsync(Action<Utf8JsonWriter> write, CancellationToken cancellation)
    {
        Add(write);
        if (_buffer.WrittenCount >= SendBytes)
        {
            await SendAsync(cancellation);
        }
    }

    /// <summary>Sends what was added.</summary>
    public async ValueTask SendAsync(CancellationToken cancellation)
    {
        if (!HasBegun)
        {
            await exchange.BeginAsync(new HttpHead(200, "application/x-ndjson", null), cancellation);
            HasBegun = true;
        }

        if (_buffer.WrittenCount > 0)
        {
            await exchange.WriteAsync(LargeIntegers.AsPreferred(exchange, _buffer.WrittenMemory), cancellation);
            _buffer.ResetWrittenCount();
        }
    }

    /// <summary>Adds the last line and sends everything.</summary>
    public async ValueTask EndAsync(string kind, Action<Utf8JsonWriter> write, CancellationToken cancellation)
    {
        Add(writer =>
        {
            writer.WriteStartObject(kind);
            write(writer);
            writer.WriteEndObject();
        });
        await SendAsync(cancellation);
    }

    private void Add(Action<Utf8JsonWriter> write)
    {
        using (var writer = new Utf8JsonWriter(_buffer, WriterOptions))
        {
            writer.WriteStartObject();
            write(writer);
            writer.WriteEndObject();
        }

        _buffer.GetSpan(1)[0] = LineFeed;
        _buffer.Advance(1);
    }
}
