// A stream of objects, one per line. The last line is {"end":…} if the stream is complete and {"error":…} if it is not. Lines are batched
// while more are available, and flushed as soon as none are.

using System.Text.Encodings.Web;
using System.Text.Json;
using SimGraph.Storage.Budgets;

namespace SimGraph.Http.Json;

/// <summary>Writes a response in JSON Lines format. Used once.</summary>
internal sealed class JsonLines(IHttpExchange exchange, MemoryLease memory)
{
    /// <summary>The output is never embedded in HTML, so characters such as the apostrophe need no escaping.</summary>
    public static readonly JsonWriterOptions WriterOptions = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private const int SendBytes = 32 * 1024;
    private const int IdleBytesMax = 16 * 1024;
    private const byte LineFeed = (byte)'\n';

    private readonly LeasedBuffer _buffer = new(memory, LargeIntegers.CopiesFor(exchange));

    /// <summary>True once the response has begun; no other response can be sent after that.</summary>
    public bool HasBegun { get; private set; }

    /// <summary>Adds a line, and flushes if the buffer is full.</summary>
    /// <exception cref="MemoryRefusedException">There is no memory for the line, and no part of it was added.</exception>
    public async ValueTask AddAsync(Action<Utf8JsonWriter> write, CancellationToken cancellation)
    {
        Add(write);
        if (_buffer.WrittenCount >= SendBytes)
        {
            await SendAsync(cancellation);
        }
    }

    /// <summary>Flushes the buffered lines.</summary>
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
            _buffer.Truncate(0);
        }
    }

    /// <summary>Flushes the buffered lines before a long wait, and returns the memory that large ones have taken.</summary>
    public async ValueTask PauseAsync(CancellationToken cancellation)
    {
        await SendAsync(cancellation);
        if (_buffer.Capacity > IdleBytesMax)
        {
            _buffer.Release();
        }
    }

    /// <summary>Adds the last line and sends everything.</summary>
    public async ValueTask EndAsync(string kind, Action<Utf8JsonWriter> write, CancellationToken cancellation)
    {
        _buffer.IsEnding = true;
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
        int start = _buffer.WrittenCount;
        try
        {
            WriteLine(write);
        }
        catch (MemoryRefusedException)
        {
            _buffer.Truncate(start);
            throw;
        }
    }

    private void WriteLine(Action<Utf8JsonWriter> write)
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
