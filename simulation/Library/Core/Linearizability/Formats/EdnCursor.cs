// Parses the subset of EDN that histories use: nil, integers, strings, keywords, vectors and maps. Anything else (symbols, other numbers,
// tagged values) is read as plain text, since no model needs it.

using System.Buffers;
using System.Globalization;
using System.Text;

namespace SimGraph.Simulation.Linearizability.Formats;

/// <summary>Reads EDN values from one line.</summary>
internal ref struct EdnCursor(int line, ReadOnlySpan<char> text)
{
    private const string Whitespace = " \t,\r";
    private const int DepthMax = 16;
    private const int ShownMax = 40;
    private static readonly SearchValues<char> Ends = SearchValues.Create(" \t,()[]{}\"");
    private ReadOnlySpan<char> _rest = text;
    private int _depth;

    /// <summary>True if only whitespace is left. Commas count as whitespace.</summary>
    public readonly bool IsAtEnd => _rest.TrimStart(Whitespace).IsEmpty;

    /// <summary>Consumes the character if it comes next.</summary>
    public bool TryTake(char letter)
    {
        _rest = _rest.TrimStart(Whitespace);
        if (_rest.IsEmpty || _rest[0] != letter)
        {
            return false;
        }

        _rest = _rest[1..];
        return true;
    }

    /// <summary>
    /// Reads the next value: null, a long, a string, a list, a dictionary keyed by keyword names, or an <see cref="EdnWord"/>.
    /// </summary>
    public object? Value()
    {
        _rest = _rest.TrimStart(Whitespace);
        if (_rest.IsEmpty)
        {
            throw Wrong("a value is missing");
        }

        if (++_depth > DepthMax)
        {
            throw Wrong("values are nested too deeply");
        }

        object? value = _rest[0] switch
        {
            '"' => Quoted(),
            '[' => List(']'),
            '(' => List(')'),
            '{' => Map(),
            '#' => Tagged(),
            _ => Word(),
        };
        _depth--;
        return value;
    }

    public readonly HistoryFormatException Wrong(string problem) => new(line, problem);

    private object? Word()
    {
        int end = _rest.IndexOfAny(Ends);
        ReadOnlySpan<char> word = end < 0 ? _rest.TrimEnd('\r') : _rest[..end];
        if (word.IsEmpty)
        {
            throw Wrong($"there is no value that begins with '{_rest[0]}'");
        }

        _rest = _rest[word.Length..];
        return word is "nil" ? null
            : long.TryParse(word, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out long number) ? number
            : new EdnWord(word.ToString());
    }

    private List<object?> List(char end)
    {
        _rest = _rest[1..];
        var list = new List<object?>();
        while (!TryTake(end))
        {
            list.Add(Value());
        }

        return list;
    }

    private Dictionary<string, object?> Map()
    {
        _rest = _rest[1..];
        var map = new Dictionary<string, object?>(StringComparer.Ordinal);
        while (!TryTake('}'))
        {
            string key = Value() switch
            {
                EdnWord word => word.Text,
                long number => number.ToString(CultureInfo.InvariantCulture),
                string text => text,
                _ => throw Wrong("a key of a map is a keyword, a number or a text"),
            };
            if (!map.TryAdd(key, Value()))
            {
                throw Wrong($"{key} occurs twice in a map");
            }
        }

        return map;
    }

    // #jepsen.history.Op{...} is the map, #{...} a set.
    private object? Tagged()
    {
        _rest = _rest[1..];
        if (TryTake('{'))
        {
            var set = new List<object?>();
            while (!TryTake('}'))
            {
                set.Add(Value());
            }

            return set;
        }

        Word();
        return Value();
    }

    private string Quoted()
    {
        var text = new StringBuilder();
        for (int i = 1; i < _rest.Length; i++)
        {
            switch (_rest[i])
            {
                case '"':
                    _rest = _rest[(i + 1)..];
                    return text.ToString();
                case '\\' when i + 1 < _rest.Length:
                    text.Append(_rest[++i] switch
                    {
                        '"' => '"',
                        '\\' => '\\',
                        'n' => '\n',
                        'r' => '\r',
                        't' => '\t',
                        char other => throw Wrong($"'\\{other}' is not a known escape sequence"),
                    });
                    break;
                default:
                    text.Append(_rest[i]);
                    break;
            }
        }

        throw Wrong($"a string is not terminated: {(_rest.Length <= ShownMax ? _rest : _rest[..ShownMax])}");
    }
}
