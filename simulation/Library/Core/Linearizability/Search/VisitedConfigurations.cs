// Lowe's memoization ("Testing for linearizability", 2017): two orders of the same operations that reach the same state have the same
// continuations, so the second need not be tried. The memory use is computed from counts, not measured, so that a limit is reached at the
// same step in every run.
//
// A search adds millions of entries and removes none, so this is a custom hash table that stores the words of all sets contiguously in a
// few large blocks.

namespace SimGraph.Simulation.Linearizability.Search;

/// <summary>The (set of linearized operations, state) pairs that a search has visited.</summary>
internal sealed class VisitedConfigurations<TState, TAction>(ISequentialModel<TState, TAction> model)
    where TState : IEquatable<TState>
    where TAction : IEquatable<TAction>
{
    private const int BytesPerConfiguration = 96;
    private const int FirstCapacity = 16;
    private const int WordsPerBlockMax = 1 << 16;
    private const int End = -1;
    private readonly List<ulong[]> _blocks = [];
    private Configuration[] _configurations = new Configuration[FirstCapacity];
    private int[] _buckets = NewBuckets(FirstCapacity);
    private int _blockUsed;

    public int Count { get; private set; }

    /// <summary>The estimated memory use.</summary>
    public long Bytes { get; private set; }

    /// <summary>Returns false if the configuration was already visited.</summary>
    public bool Add(OperationSet operations, TState state)
    {
        ulong hash = operations.Hash ^ StateHash.Mix(model.Hash(state));
        ReadOnlySpan<ulong> words = operations.Core(out int first);
        for (int i = _buckets[BucketOf(hash)]; i != End; i = _configurations[i].Next)
        {
            ref readonly Configuration other = ref _configurations[i];
            if (other.Hash == hash && other.First == first && words.SequenceEqual(WordsOf(in other)) && state.Equals(other.State))
            {
                return false;
            }
        }

        if (Count == _configurations.Length)
        {
            Grow();
        }

        int start = Keep(words);
        ref int bucket = ref _buckets[BucketOf(hash)];
        _configurations[Count] = new Configuration
        {
            Hash = hash, Next = bucket, First = first, Block = _blocks.Count - 1, Start = start, Length = words.Length, State = state,
        };
        bucket = Count++;
        Bytes += BytesPerConfiguration + (words.Length * sizeof(ulong)) + model.SizeOf(state);
        return true;
    }

    private static int[] NewBuckets(int capacity)
    {
        int[] buckets = new int[capacity];
        Array.Fill(buckets, End);
        return buckets;
    }

    private int BucketOf(ulong hash) => (int)hash & (_buckets.Length - 1);

    private ReadOnlySpan<ulong> WordsOf(in Configuration configuration) =>
        _blocks[configuration.Block].AsSpan(configuration.Start, configuration.Length);

    private void Grow()
    {
        Array.Resize(ref _configurations, 2 * Count);
        _buckets = NewBuckets(2 * Count);
        for (int i = 0; i < Count; i++)
        {
            ref int bucket = ref _buckets[BucketOf(_configurations[i].Hash)];
            _configurations[i].Next = bucket;
            bucket = i;
        }
    }

    /// <summary>Appends the words to the last block and returns their offset in it.</summary>
    private int Keep(ReadOnlySpan<ulong> words)
    {
        if (_blocks.Count == 0 || _blockUsed + words.Length > _blocks[^1].Length)
        {
            int length = _blocks.Count == 0 ? FirstCapacity : Math.Min(2 * _blocks[^1].Length, WordsPerBlockMax);
            _blocks.Add(new ulong[Math.Max(length, words.Length)]);
            _blockUsed = 0;
        }

        int start = _blockUsed;
        words.CopyTo(_blocks[^1].AsSpan(start));
        _blockUsed += words.Length;
        return start;
    }

    private struct Configuration
    {
        public ulong Hash;
        public int Next;
        public int First;
        public int Block;
        public int Start;
        public int Length;
        public TState State;
    }
}
