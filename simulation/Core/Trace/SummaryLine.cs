using System.Globalization;

namespace SimGraph.Simulation.Trace;

/// <summary>One line of a summary.</summary>
/// <param name="Number">Of the event; lines are printed in this order.</param>
/// <param name="At">Virtual time.</param>
/// <param name="Machine">Where it happened.</param>
/// <param name="Text">What happened.</param>
/// <param name="Weight">How much it tells about a violation.</param>
internal sealed record SummaryLine(long Number, TimeSpan At, string Machine, string Text, SummaryWeight Weight)
{
    /// <summary>How often it happened, one time after the other.</summary>
    public int Count { get; init; } = 1;

    /// <summary>What happened the last time: it may have other numbers in it.</summary>
    public string Last { get; init; } = Text;

    /// <summary>This and what happened next, as one line.</summary>
    public SummaryLine With(SummaryLine next) => this with { Count = Count + next.Count, Last = next.Last };

    /// <summary>Whether two lines say the same but for their numbers.</summary>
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
