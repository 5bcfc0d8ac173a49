using System.Buffers;
using System.Globalization;
using System.IO.Pipelines;
using System.Text;

namespace PackageTrials.Servers;

/// <summary>The framing that Redis and NATS share: lines, and blocks of a stated length, both followed by CR LF.</summary>
internal sealed class LineConnection(Stream stream)
{
    private readonly PipeReader _reader = PipeReader.Create(stream);

    public Task<string> ReadLineAsync() => ReadAsync(0);

    public async Task<string> ReadBlockAsync(string length)
    {
        int size = int.Parse(length, CultureInfo.InvariantCulture);
        string block = await ReadAsync(size);
        return block.Length == size ? block : throw new InvalidDataException($"a block of {size} bytes has {block.Length}");
    }

    public ValueTask WriteLineAsync(string line) => stream.WriteAsync(Encoding.Latin1.GetBytes($"{line}\r\n"));

    private async Task<string> ReadAsync(int leastLength)
    {
        while (true)
        {
            ReadResult result = await _reader.ReadAsync();
            ReadOnlySequence<byte> bytes = result.Buffer;
            if (bytes.Length > leastLength && bytes.Slice(leastLength).PositionOf((byte)'\n') is { } end)
            {
                string line = Encoding.Latin1.GetString(bytes.Slice(0, end));
                _reader.AdvanceTo(bytes.GetPosition(1, end));
                return line[..^1];
            }

            if (result.IsCompleted)
            {
                throw new EndOfStreamException();
            }

            _reader.AdvanceTo(bytes.Start, bytes.End);
        }
    }
}
