using System.Buffers.Binary;
using BenchmarkDotNet.Attributes;
using SimGraph.Runtime;
using SimGraph.Storage.Lsm;
using SimGraph.Storage.Lsm.Memtables;

namespace SimGraph.Benchmarks;

/// <summary>Each memtable operation searches a skip list.</summary>
public class MemtableBenchmarks
{
    private const int Keys = 16_384;
    private readonly RandomPairs _pairs = new(Keys);
    private readonly WriteBatch[] _batches = new WriteBatch[Keys];
    private Memtable _filled = new();

    [GlobalSetup]
    public void Fill()
    {
        for (int i = 0; i < Keys; i++)
        {
            _batches[i] = new WriteBatch();
            _batches[i].Put(_pairs.Keys[i], _pairs.Value);
        }

        _filled = NewMemtable();
    }

    /// <summary>Fills a memtable with one batch per random key.</summary>
    [Benchmark(OperationsPerInvoke = Keys)]
    public long Insert()
    {
        long entries = NewMemtable().Entries;
        Invariant.Check(entries == Keys, "each key is in the memtable");
        return entries;
    }

    /// <summary>Fills a memtable as a graph does: each batch has a counter, a new id and one of 256 sessions.</summary>
    [Benchmark(OperationsPerInvoke = Keys)]
    public long InsertNodes()
    {
        var memtable = new Memtable();
        var batch = new WriteBatch();
        Span<byte> key = stackalloc byte[1 + sizeof(long)];
        for (int i = 0; i < Keys; i++)
        {
            batch.Clear();
            batch.Put("C"u8, key);
            key[0] = (byte)'N';
            BinaryPrimitives.WriteInt64BigEndian(key[1..], i);
            batch.Put(key, _pairs.Value);
            key[0] = (byte)'S';
            BinaryPrimitives.WriteInt64BigEndian(key[1..], i * 37 % 256);
            batch.Put(key, key);
            memtable.Apply(batch, (ulong)i + 1);
        }

        Invariant.Check(memtable.Entries == 3 * Keys, "each key is in the memtable");
        return memtable.Entries;
    }

    [Benchmark(OperationsPerInvoke = Keys)]
    public int Find()
    {
        int found = 0;
        foreach (byte[] key in _pairs.Keys)
        {
            bool isFound = _filled.TryFind(key, Keys, out _, out _, out ReadOnlyMemory<byte> value);
            found += isFound && value.Length == _pairs.Value.Length ? 1 : 0;
        }

        Invariant.Check(found == Keys, "each key is found");
        return found;
    }

    private Memtable NewMemtable()
    {
        var memtable = new Memtable();
        for (int i = 0; i < Keys; i++)
        {
            memtable.Apply(_batches[i], (ulong)i + 1);
        }

        return memtable;
    }
}
