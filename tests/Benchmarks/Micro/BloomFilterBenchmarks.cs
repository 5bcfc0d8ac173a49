using BenchmarkDotNet.Attributes;
using SimGraph.Runtime;
using SimGraph.Storage.Lsm.Tables;

namespace SimGraph.Benchmarks;

/// <summary>The question whether a table may have a key, asked for as many keys that it has as for others.</summary>
public class BloomFilterBenchmarks
{
    private const int Questions = 16_384;
    private const int Present = Questions / 2;
    private const ulong TableNumber = 7;
    private readonly RandomPairs _pairs = new(Questions);
    private BloomFilter? _filter;

    [GlobalSetup]
    public void Build()
    {
        var buffer = new OutputBuffer(capacity: Questions);
        ulong[] hashes = [.. _pairs.Keys.Take(Present).Select(static key => BloomFilter.HashOf(key))];
        BloomFilter.Build(buffer, hashes, new TableOptions().BloomBitsPerKey, TableNumber);
        _filter = BloomFilter.TryRead(buffer.Memory, TableNumber);
        Invariant.Check(_filter is not null && hashes.All(_filter.MayContain), "a filter lets through what it was built from");
    }

    [Benchmark(OperationsPerInvoke = Questions)]
    public int MayContain()
    {
        int possible = 0;
        foreach (byte[] key in _pairs.Keys)
        {
            possible += _filter!.MayContain(BloomFilter.HashOf(key)) ? 1 : 0;
        }

        // Ten bits for each key let about one in a hundred absent keys through.
        Invariant.Check(possible is >= Present and < Present + (Present / 20), "few other keys are let through");
        return possible;
    }
}
