namespace SimGraph.Simulation.Linearizability.Search;

/// <summary>
/// The set of linearized operations: one bit each, and an incrementally updated hash. Operations with an unknown outcome may never be
/// added, so they have separate words; all others are added eventually.
/// </summary>
internal sealed class OperationSet
{
    private const int BitsPerWord = 64;
    private readonly ulong[] _words;
    private readonly ulong[] _core;
    private readonly int _start;

    /// <summary>The words from <c>_start</c> up to this index are full.</summary>
    private int _first;

    /// <summary>All words from this index on are empty.</summary>
    private int _end;

    /// <param name="pending">The number of operations with an unknown outcome.</param>
    /// <param name="answered">The number of completed operations.</param>
    public OperationSet(int pending, int answered)
    {
        _start = WordsFor(pending);
        _first = _start;
        _end = _start;
        _words = new ulong[_start + WordsFor(answered)];
        _core = _start == 0 ? _words : new ulong[_words.Length];
    }

    public ulong Hash { get; private set; }

    /// <summary>The bit of the first completed operation. The bits of pending operations start at 0.</summary>
    public int FirstAnswered => _start * BitsPerWord;

    public bool Contains(int bit) => (_words[bit / BitsPerWord] >> (bit % BitsPerWord) & 1) != 0;

    public void Flip(int bit)
    {
        int place = bit / BitsPerWord;
        _words[place] ^= 1UL << (bit % BitsPerWord);
        Hash ^= StateHash.Mix((ulong)bit);
        if (place >= _start)
        {
            _first = Math.Min(_first, place);
            _end = Math.Max(_end, place + 1);
        }
    }

    /// <summary>
    /// Returns the words that identify this set, without the leading full words and trailing empty ones. In a long history most past
    /// operations are in the set and most future ones are not. The span is valid until the next call.
    /// </summary>
    public ReadOnlySpan<ulong> Core(out int first)
    {
        while (_first < _end && _words[_first] == ulong.MaxValue)
        {
            _first++;
        }

        while (_end > _first && _words[_end - 1] == 0)
        {
            _end--;
        }

        first = _first;
        if (_start == 0)
        {
            return _words.AsSpan(_first, _end - _first);
        }

        _words.AsSpan(0, _start).CopyTo(_core);
        _words.AsSpan(_first, _end - _first).CopyTo(_core.AsSpan(_start));
        return _core.AsSpan(0, _start + _end - _first);
    }

    private static int WordsFor(int operations) => (operations + BitsPerWord - 1) / BitsPerWord;
}
