using System.Buffers;

namespace SimGraph.Simulation.Trace.Messages;

/// <summary>Searches text for any of several words, ignoring case.</summary>
internal sealed class Keywords(string[] words)
{
#if NET9_0_OR_GREATER
    private readonly SearchValues<string> _words = SearchValues.Create(words, StringComparison.OrdinalIgnoreCase);

    public bool OccurIn(ReadOnlySpan<char> text) => text.ContainsAny(_words);
#else
    public bool OccurIn(ReadOnlySpan<char> text)
    {
        foreach (string word in words)
        {
            if (text.Contains(word, StringComparison.OrdinalIgnoreCase))
            {
                return true;
            }
        }

        return false;
    }
#endif
}
