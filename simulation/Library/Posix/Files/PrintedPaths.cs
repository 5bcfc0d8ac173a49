using System.Buffers;

namespace SimGraph.Posix.Files;

/// <summary>
/// A build writes its own folder into programs and manifests, and the runtime is in the user's cache. Programs print such paths, which
/// differ between machines, may contain spaces, and need not exist where the run is replayed.
/// </summary>
internal static class PrintedPaths
{
    private static readonly SearchValues<char> Delimiters = SearchValues.Create(" \t\"'`=([<,;:");

    /// <summary>Returns a line without the text from the start of its first full path to the end of the last word with a slash.</summary>
    public static string Omit(string line)
    {
        for (int start = line.IndexOf('/', StringComparison.Ordinal); start >= 0; start = line.IndexOf('/', start + 1))
        {
            bool beginsWord = start == 0 || Delimiters.Contains(line[start - 1]) || line.AsSpan(0, start).EndsWith("file://");
            if (beginsWord && line.AsSpan(start) is [_, not ('/' or ' '), ..])
            {
                ReadOnlySpan<char> last = line.AsSpan(line.LastIndexOf('/'));
                return string.Concat(line.AsSpan(0, start), last.IndexOfAny(Delimiters) is var end and >= 0 ? last[end..] : []);
            }
        }

        return line;
    }
}
