using SimGraph.Simulation.TextFiles;

namespace SimGraph.Hosting.Model.Syntax;

/// <summary>Words the errors about unknown names.</summary>
internal static class Spelling
{
    private const int ShownMax = 80;
    private const int ListedMax = 40;

    /// <summary>Returns the end of a message: the most similar name, or else all names if they are few.</summary>
    public static string Suggest(string name, IReadOnlyCollection<string> known) =>
        Nearest(name, known) is { } nearest ? $"; did you mean '{nearest}'?"
        : known.Count is > 0 and <= ListedMax ? $"; there are: {string.Join(", ", known)}" : string.Empty;

    public static string? Nearest(string name, IEnumerable<string> known) => name.Length > ShownMax ? null : known
        .Select(other => (Name: other, Distance: Distance(name.ToLowerInvariant(), other.ToLowerInvariant())))
        .Where(other => other.Distance <= Math.Clamp(name.Length / 3, 1, 3))
        .OrderBy(static other => other.Distance)
        .Select(static other => other.Name)
        .FirstOrDefault();

    /// <summary>Quotes a text of the user on one line of limited length, and shows its invisible characters.</summary>
    public static string Quote(string text)
    {
        string shown = text.Length > ShownMax ? $"{text[..ShownMax]}..." : text;
        return $"'{LookAlikes.Reveal(shown.ReplaceLineEndings(" ").Trim(' ', '\t'))}'";
    }

    // The edit distance, in which swapping two neighbors is one edit.
    private static int Distance(string left, string right)
    {
        int[] before = [];
        int[] previous = [.. Enumerable.Range(0, right.Length + 1)];
        for (int i = 1; i <= left.Length; i++)
        {
            int[] row = new int[right.Length + 1];
            row[0] = i;
            for (int j = 1; j <= right.Length; j++)
            {
                row[j] = Math.Min(Math.Min(row[j - 1], previous[j]) + 1, previous[j - 1] + (left[i - 1] == right[j - 1] ? 0 : 1));
                if (i > 1 && j > 1 && left[i - 1] == right[j - 2] && left[i - 2] == right[j - 1])
                {
                    row[j] = Math.Min(row[j], before[j - 2] + 1);
                }
            }

            (before, previous) = (previous, row);
        }

        return previous[^1];
    }
}
