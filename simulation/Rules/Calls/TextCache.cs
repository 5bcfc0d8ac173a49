namespace SimGraph.Rules.Calls;

/// <summary>Remembers the results of a pure function for recent texts. It starts anew when it is full.</summary>
/// <param name="compute">The function.</param>
/// <param name="charactersMax">The total length of the texts that it keeps.</param>
internal sealed class TextCache<T>(Func<string, T> compute, int charactersMax)
{
    private readonly Dictionary<string, T> _results = new(StringComparer.Ordinal);
    private int _characters;

    public T Get(string text)
    {
        if (text.Length > charactersMax)
        {
            return compute(text);
        }

        if (_results.TryGetValue(text, out T? known))
        {
            return known;
        }

        if (_characters + text.Length > charactersMax)
        {
            _results.Clear();
            _characters = 0;
        }

        _characters += text.Length;
        return _results[text] = compute(text);
    }
}
