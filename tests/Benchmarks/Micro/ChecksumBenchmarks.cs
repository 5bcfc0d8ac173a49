using BenchmarkDotNet.Attributes;
using SimGraph.Runtime;
using SimGraph.Storage;

namespace SimGraph.Benchmarks;

/// <summary>CRC-32C, which protects every log record, table block and file header.</summary>
public class ChecksumBenchmarks
{
    // The check value of CRC-32C: the checksum of the digits 1 to 9.
    private const uint CheckValue = 0xE306_9283;
    private byte[] _bytes = [];

    [Params(128, 4096)]
    public int Bytes { get; set; }

    [GlobalSetup]
    public void Fill()
    {
        _bytes = new byte[Bytes];
        new Random(1).NextBytes(_bytes);
        Invariant.Check(Crc32C.Compute("123456789"u8) == CheckValue, "the checksum is CRC-32C");
        uint inParts = Crc32C.Compute(_bytes.AsSpan(9), Crc32C.Compute(_bytes.AsSpan(0, 9)));
        Invariant.Check(inParts == Crc32C.Compute(_bytes), "the incremental checksum equals the one-shot checksum");
    }

    [Benchmark]
    public uint Compute() => Crc32C.Compute(_bytes);
}
