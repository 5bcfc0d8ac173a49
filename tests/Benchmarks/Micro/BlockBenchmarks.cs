using BenchmarkDotNet.Attributes;
using SimGraph.Runtime;
using SimGraph.Storage.Lsm;
using SimGraph.Storage.Lsm.Tables;

namespace SimGraph.Benchmarks;

/// <summary>Key lookup in an in-memory data block of a table.</summary>
public class BlockBenchmarks
{
    // This many keys fill a block of the default size, 4 KiB.
    private const int Keys = 32;
    private const ulong Sequence = 1;
    private readonly RandomPairs _pairs = new(Keys);
    private TableBlock? _block;

    [GlobalSetup]
    public void Build()
    {
        var buffer = new OutputBuffer(capacity: 4096);
        var builder = new DataBlockBuilder(buffer, new TableOptions().RestartInterval);
        builder.Begin();
        byte[] last = [];
        foreach (byte[] key in _pairs.Keys.Order(Comparer<byte[]>.Create(static (left, right) => left.AsSpan().SequenceCompareTo(right))))
        {
            builder.Add(last, key, Sequence, EntryKind.Put, _pairs.Value);
            last = key;
        }

        builder.End();
        byte[] payload = buffer.Memory.ToArray();
        _block = new TableBlock("benchmark", fileOffset: 0, payload, start: 0, payload.Length);
    }

    [Benchmark(OperationsPerInvoke = Keys)]
    public int Find()
    {
        int found = 0;
        foreach (byte[] key in _pairs.Keys)
        {
            found += _block!.TryFind(key, Sequence, out TableEntry entry, out _) && entry.ValueLength == _pairs.Value.Length ? 1 : 0;
        }

        Invariant.Check(found == Keys, "each key is found");
        return found;
    }
}
