using BenchmarkDotNet.Attributes;
using SimGraph.Runtime;
using SimGraph.Storage.Lsm.Tables;

namespace SimGraph.Benchmarks;

/// <summary>Bloom filter lookups. Half of the keys are in the filter.</summary>
public class BloomFilterBenchmarks
{
    private const int Lookups = 16_384;
    private const int Present = Lookups / 2;
    private const ulong TableNumber = 7;
    private readonly RandomPairs _pairs = new(Lookups);
    private BloomFilter? _filter;

    [GlobalSetup]
    public void Build()
    {
        var buffer = new OutputBuffer(capacity: Lookups);
        ulong[] hashes = [.. _pairs.Keys.Take(Present).Select(static key => BloomFilter.HashOf(key))];
        BloomFilter.Build(buffer, hashes, new TableOptions().BloomBitsPerKey, TableNumber);
        _filter = BloomFilter.TryRead(buffer.Memory, TableNumber);
        Invariant.Check(_filter is not null && hashes.All(_filter.MayContain), "a filter has no false negatives");
    }

    [Benchmark(OperationsPerInvoke = Lookups)]
    public int MayContain()
    {
        int possible = 0;
        foreach (byte[] key in _pairs.Keys)
        {
            possible += _filter!.MayContain(BloomFilter.HashOf(key)) ? 1 : 0;
        }

        // Ten bits per key give a false positive rate of about 1%.
        Invariant.Check(possible is >= Present and < Present + (Present / 20), "false positives are rare");
        return possible;
    }
}
