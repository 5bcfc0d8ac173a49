namespace SimGraph.Soak.Rendering;

/// <summary>Fills a few lines with the items of a list, and counts those that do not fit.</summary>
internal static class WrappedList
{
    public static IEnumerable<string> Lines(string[] items, int width, int linesMax)
    {
        int next = 0;
        for (int line = 1; line <= linesMax && next < items.Length; line++)
        {
            string Ending(int shown) => shown == items.Length ? string.Empty
                : line < linesMax ? "," : $", and {items.Length - shown} more";
            string text = items[next++];
            while (next < items.Length && $"{text}, {items[next]}{Ending(next + 1)}".Length <= width)
            {
                text = $"{text}, {items[next++]}";
            }

            yield return text + Ending(next);
        }
    }
}
