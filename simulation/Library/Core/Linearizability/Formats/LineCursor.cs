using System.Globalization;

namespace SimGraph.Simulation.Linearizability.Formats;

/// <summary>Parses one line of a history from left to right, and reports errors with the line number.</summary>
internal ref struct LineCursor(int line, ReadOnlySpan<char> text)
{
    private const int ShownMax = 40;
    private ReadOnlySpan<char> _rest = text.TrimEnd();

    public int Line { get; } = line;

    public readonly bool IsAtEnd => _rest.TrimStart().IsEmpty;

    /// <summary>Reads the next word, up to whitespace; empty at the end of the line.</summary>
    public ReadOnlySpan<char> Word()
    {
        _rest = _rest.TrimStart();
        int end = _rest.IndexOfAny(' ', '\t');
        ReadOnlySpan<char> word = end < 0 ? _rest : _rest[..end];
        _rest = _rest[word.Length..];
        return word;
    }

    /// <summary>Reads a required word.</summary>
    public ReadOnlySpan<char> Word(string what)
    {
        ReadOnlySpan<char> word = Word();
        return word.IsEmpty ? throw Wrong($"{what} is missing") : word;
    }

    /// <summary>Consumes leading whitespace and the given text, if that text comes next.</summary>
    public bool TryTake(string what)
    {
        ReadOnlySpan<char> rest = _rest.TrimStart();
        if (!rest.StartsWith(what, StringComparison.Ordinal))
        {
            return false;
        }

        _rest = rest[what.Length..];
        return true;
    }

    public long Number(string what)
    {
        ReadOnlySpan<char> digits = Digits();
        return long.TryParse(digits, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out long number)
            ? number
            : throw Wrong($"{what} is not a whole number: '{Shorten(digits.IsEmpty ? _rest : digits)}'");
    }

    /// <summary>Reads a zero-based client number.</summary>
    public int Client()
    {
        long number = Number("the client");
        return number is >= 0 and <= int.MaxValue ? (int)number : throw Wrong($"there is no client {number}");
    }

    /// <summary>Checks that the rest of the line is empty.</summary>
    public readonly void End()
    {
        if (!IsAtEnd)
        {
            throw Wrong($"nothing more was expected, but there is '{Shorten(_rest.TrimStart())}'");
        }
    }

    public readonly HistoryFormatException Wrong(string problem) => new(Line, problem);

    private static string Shorten(ReadOnlySpan<char> text) => text.Length <= ShownMax ? text.ToString() : $"{text[..ShownMax]}…";

    private ReadOnlySpan<char> Digits()
    {
        _rest = _rest.TrimStart();
        int length = _rest.StartsWith("-", StringComparison.Ordinal) ? 1 : 0;
        while (length < _rest.Length && char.IsAsciiDigit(_rest[length]))
        {
            length++;
        }

        ReadOnlySpan<char> digits = _rest[..length];
        _rest = _rest[length..];
        return digits;
    }
}
