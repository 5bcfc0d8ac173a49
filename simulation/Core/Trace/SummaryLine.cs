using System.Globalization;

namespace SimGraph.Simulation.Trace;

/// <summary>One line of a summary.</summary>
/// <param name="Number">The event's number; lines are printed in this order.</param>
/// <param name="At">Virtual time.</param>
/// <param name="Machine">The machine's name.</param>
/// <param name="Text">The description of the event.</param>
/// <param name="Weight">How relevant the event is to a violation.</param>
internal sealed record SummaryLine(long Number, TimeSpan At, string Machine, string Text, SummaryWeight Weight)
{
    /// <summary>The number of consecutive occurrences.</summary>
    public int Count { get; init; } = 1;

    /// <summary>The text of the last occurrence, which may contain different numbers.</summary>
    public string Last { get; init; } = Text;

    /// <summary>Merges the following line into this one.</summary>
    public SummaryLine With(SummaryLine next) => this with { Count = Count + next.Count, Last = next.Last };

    /// <summary>Whether two lines differ only in their numbers.</summary>
    public bool IsLike(SummaryLine other) => Machine == other.Machine && Weight == other.Weight && AreAlike(Text, other.Text);

    public string Format(int machineWidth)
    {
        string last = Last == Text ? string.Empty : $" … {Last}";
        string what = Count == 1 ? Text : string.Create(CultureInfo.InvariantCulture, $"{Text}{last} ({Count} times)");
        return string.Create(CultureInfo.InvariantCulture, $"{At.TotalSeconds,10:0.000000} s  {Machine.PadRight(machineWidth)}  {what}");
    }

    private static bool AreAlike(string one, string other)
    {
        int i = 0;
        int j = 0;
        while (i < one.Length && j < other.Length)
        {
            if (char.IsAsciiDigit(one[i]) && char.IsAsciiDigit(other[j]))
            {
                i = EndOfNumber(one, i);
                j = EndOfNumber(other, j);
            }
            else if (one[i++] != other[j++])
            {
                return false;
            }
        }

        return i == one.Length && j == other.Length;
    }

    private static int EndOfNumber(string text, int from)
    {
        while (from < text.Length && char.IsAsciiDigit(text[from]))
        {
            from++;
        }

        return from;
    }
}
