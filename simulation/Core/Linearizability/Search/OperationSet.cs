namespace SimGraph.Simulation.Linearizability.Search;

/// <summary>
/// Which operations have been put into the order; one bit each, and a hash that follows every change. Those of unknown outcome may be
/// left out for ever, so they have words of their own: the others are all in sooner or later.
/// </summary>
internal sealed class OperationSet
{
    private const int BitsPerWord = 64;
    private readonly ulong[] _words;
    private readonly ulong[] _core;
    private readonly int _start;

    /// <summary>The words from the start to this one are full.</summary>
    private int _first;

    /// <summary>All words from this one on are empty.</summary>
    private int _end;

    /// <param name="pending">Operations of unknown outcome.</param>
    /// <param name="answered">The others.</param>
    public OperationSet(int pending, int answered)
    {
        _start = WordsFor(pending);
        _first = _start;
        _end = _start;
        _words = new ulong[_start + WordsFor(answered)];
        _core = _start == 0 ? _words : new ulong[_words.Length];
    }

    /// <summary>Equal for equal sets.</summary>
    public ulong Hash { get; private set; }

    /// <summary>The bit of the first operation that was answered; those of unknown outcome begin at 0.</summary>
    public int FirstAnswered => _start * BitsPerWord;

    public bool Contains(int bit) => (_words[bit / BitsPerWord] >> (bit % BitsPerWord) & 1) != 0;

    /// <summary>Adds the operation, or takes it out.</summary>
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
    /// What tells this set from others, cut to the words that are neither full at the begin nor empty at the end: in a long history most
    /// of the past is done and most of the future is not. Good until the next call.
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
