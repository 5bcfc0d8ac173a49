// The .NET decompressors take a truncated stream for a whole one, and ignore what follows its end. The switch
// System.IO.Compression.UseStrictValidation repairs only the first, and only for the whole process. So this class watches what the
// decompressor reads: it has found the end at the right place if it asks for the last byte, which is handed over alone, and then no more.
// Gzip always looks for another member, so it gets one more byte, which cannot begin a member.

using System.IO.Compression;
using SimGraph.Transfer;

namespace SimGraph.Http;

/// <summary>Undoes one content encoding. A read throws a <see cref="HttpProblemException"/> if the body is truncated or corrupt.</summary>
/// <remarks>Owns the packed stream.</remarks>
internal sealed class DecompressedBody : ForwardStream
{
    private readonly string _encoding;
    private readonly WatchedInput _input;
    private readonly Stream _plain;

    /// <exception cref="HttpProblemException">The encoding is unknown.</exception>
    public DecompressedBody(Stream packed, string encoding)
    {
        _encoding = encoding;
        _input = new WatchedInput(packed, addsByte: encoding.EndsWith("gzip", StringComparison.OrdinalIgnoreCase));
        _plain = encoding.ToUpperInvariant() switch
        {
            "GZIP" or "X-GZIP" => new GZipStream(_input, CompressionMode.Decompress),
            "DEFLATE" => new ZLibStream(_input, CompressionMode.Decompress),
            "BR" => new BrotliStream(_input, CompressionMode.Decompress),
            _ => throw new HttpProblemException(
                415, "unknown-encoding", $"Content-Encoding: {encoding} is not supported; use gzip, deflate, br or no encoding"),
        };
    }

    /// <summary>Creates another exception for a reason, if the stream is not the body of a request.</summary>
    public Func<string, Exception>? Refusal { get; init; }

    /// <summary>The encodings of a body, in the order in which they must be undone.</summary>
    public static IEnumerable<string> EncodingsOf(IHttpExchange exchange) => (exchange.Header("Content-Encoding") ?? string.Empty)
        .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
        .Where(static encoding => !encoding.Equals("identity", StringComparison.OrdinalIgnoreCase))
        .Reverse();

    public override int Read(Span<byte> buffer)
    {
        int read;
        try
        {
            read = _plain.Read(buffer);
        }
        catch (Exception exception) when (exception is InvalidDataException or InvalidOperationException or IOException)
        {
            throw Refuse(exception.Message);
        }

        return _input.WasReadPastEnd ? throw Refuse("it ends too early")
            : read == 0 && !_input.IsAtEnd ? throw Refuse("other bytes follow its end")
            : read;
    }

    protected override void Dispose(bool disposing)
    {
        _plain.Dispose();
        _input.Dispose();
        base.Dispose(disposing);
    }

    private Exception Refuse(string reason) => Refusal?.Invoke(reason)
        ?? HttpProblemException.BadRequest($"the body is truncated, or not {_encoding} as Content-Encoding declares: {reason}");

    /// <summary>Stays one byte ahead of its reader, to know which byte is the last.</summary>
    private sealed class WatchedInput(Stream packed, bool addsByte) : ForwardStream
    {
        private bool _addsByte = addsByte;
        private int? _next;

        public bool IsAtEnd => _next < 0;

        public bool WasReadPastEnd { get; private set; }

        public override int Read(Span<byte> buffer)
        {
            _next ??= packed.ReadByte();
            if (IsAtEnd)
            {
                WasReadPastEnd = true;
                return 0;
            }

            buffer[0] = (byte)_next;
            if (packed.Read(buffer[1..]) is > 0 and int read)
            {
                _next = buffer[read];
                return read;
            }

            (_next, _addsByte) = (_addsByte ? 0 : -1, false);
            return 1;
        }

        protected override void Dispose(bool disposing)
        {
            packed.Dispose();
            base.Dispose(disposing);
        }
    }
}
