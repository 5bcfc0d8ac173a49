using System.Text;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Selection;

/// <summary>Parses a filter of <c>dotnet test</c> into a predicate on the properties of a test case.</summary>
internal sealed class FilterExpression
{
    public const string FullName = "FullyQualifiedName";

    private const string Special = @"\()&|=!~";
    private const int DepthMax = 100;

    private readonly string _text;
    private int _position;

    private FilterExpression(string text) => _text = text;

    /// <exception cref="UsageException">The text is malformed.</exception>
    public static Predicate<ILookup<string, string>> Parse(string text)
    {
        var parser = new FilterExpression(text);
        Predicate<ILookup<string, string>> result = parser.Alternatives(depth: 0);
        return parser._position == text.Length ? result : throw parser.Expected("& or |");
    }

    /// <summary>The frameworks differ in their name for categories, and one filter serves all projects of a solution.</summary>
    public static string Canonical(string property) =>
        property.Equals("TestCategory", StringComparison.OrdinalIgnoreCase) ? "Category" : property;

    private Predicate<ILookup<string, string>> Alternatives(int depth)
    {
        List<List<Predicate<ILookup<string, string>>>> alternatives = [];
        do
        {
            alternatives.Add([Operand(depth)]);
            while (Take('&'))
            {
                alternatives[^1].Add(Operand(depth));
            }
        }
        while (Take('|'));
        return row => alternatives.Exists(all => all.TrueForAll(holds => holds(row)));
    }

    private Predicate<ILookup<string, string>> Operand(int depth)
    {
        if (!Take('('))
        {
            return Condition();
        }

        Predicate<ILookup<string, string>> inner = depth < DepthMax ? Alternatives(depth + 1) : throw Expected("less nesting");
        return Take(')') ? inner : throw Expected(")");
    }

    private Predicate<ILookup<string, string>> Condition()
    {
        string first = Word();
        bool isNegated = Take('!'), isExact = Take('='), hasOperator = isExact || Take('~');
        if (isNegated && !hasOperator)
        {
            throw Expected("= or ~");
        }

        (string property, string value) = hasOperator ? (Canonical(first), Word()) : (FullName, first);
        bool Matches(string actual) =>
            actual.Contains(value, StringComparison.OrdinalIgnoreCase) && (!isExact || actual.Length == value.Length);
        return row => row[property].Any(Matches) != isNegated;
    }

    private string Word()
    {
        var word = new StringBuilder();
        bool IsAtSpecial() => _position < _text.Length && Special.Contains(_text[_position], StringComparison.Ordinal);
        for (; _position < _text.Length && (_text[_position] == '\\' || !IsAtSpecial()); _position++)
        {
            if (_text[_position] == '\\' && Take('\\') && !IsAtSpecial())
            {
                throw Expected($"one of {Special}");
            }

            word.Append(_text[_position]);
        }

        // Filters for "dotnet test" pass through MSBuild, where a comma is written as %2C.
        return word.ToString().Trim() is [_, ..] text ? Uri.UnescapeDataString(text) : throw Expected("a name or a value");
    }

    private bool Take(char symbol)
    {
        _position = _text.Length - _text.AsSpan(_position).TrimStart().Length;
        bool isNext = _position < _text.Length && _text[_position] == symbol;
        if (isNext)
        {
            _position++;
        }

        return isNext;
    }

    private UsageException Expected(string what) => new($"'{_text}' needs {what} at position {_position + 1}");
}
