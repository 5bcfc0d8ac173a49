using System.Buffers.Binary;

namespace SimGraph.Benchmarks;

/// <summary>Deterministic data for the storage benchmarks: distinct, unordered 16-byte keys that share one 100-byte value.</summary>
internal sealed class RandomPairs
{
    private const int KeyBytes = 16;
    private const int ValueBytes = 100;

    public RandomPairs(int count)
    {
        var random = new Random(1);
        Keys = [.. Enumerable.Range(0, count).Select(number => Key(random, number))];
        Value = new byte[ValueBytes];
        random.NextBytes(Value);
    }

    public byte[][] Keys { get; }

    public byte[] Value { get; }

    private static byte[] Key(Random random, int number)
    {
        byte[] key = new byte[KeyBytes];
        random.NextBytes(key);
        BinaryPrimitives.WriteInt32BigEndian(key.AsSpan(KeyBytes - sizeof(int)), number);
        return key;
    }
}
