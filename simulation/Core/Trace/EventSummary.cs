// A run has thousands of events, most of them messages. A reader first needs the faults, the operations of the clients, and the violation.

namespace SimGraph.Simulation.Trace;

/// <summary>The faults, operations and restarts that led to a violation, in a few lines.</summary>
public sealed class EventSummary
{
    private const int TextMax = 160;
    private readonly List<SummaryLine> _lines = [];
    private readonly List<(long Cause, string Machine)> _events = [];
    private long _violation;

    /// <summary>Adds the next event of a run. Use it as the <c>TraceListener</c> of the run's request.</summary>
    public void Add(TraceRecord happened)
    {
        ArgumentNullException.ThrowIfNull(happened);
        if (_violation > 0)
        {
            // Events after the violation belong to the shutdown and cannot be its cause.
            return;
        }

        _events.Add((happened.Cause, happened.Machine));
        _violation = happened.Kind == TraceKind.Violation ? happened.Number : _violation;
        (string text, SummaryWeight weight) = SummaryWords.Of(happened);
        if (weight == SummaryWeight.None)
        {
            return;
        }

        if (weight == SummaryWeight.Loss && Extends(text, happened.Machine, _lines.LastOrDefault()))
        {
            // The power loss event comes just before the disk's loss event, and one line covers both.
            _lines.RemoveAt(_lines.Count - 1);
        }

        _lines.Add(new SummaryLine(happened.Number, happened.At, happened.Machine, OneLine(text), weight));
    }

    /// <summary>Returns the most informative lines, in order of virtual time.</summary>
    /// <param name="linesMax">The maximum number of lines.</param>
    public IReadOnlyList<string> Lines(int linesMax = 15)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(linesMax, 1);
        SummaryLine[] chosen = [.. SummarySelection.Choose(_lines, Involved(), linesMax).OrderBy(static line => line.Number)];
        int width = chosen.Select(static line => line.Machine.Length).DefaultIfEmpty().Max();
        return [.. chosen.Select(line => line.Format(width))];
    }

    /// <summary>The machines in the causal chain of the violation.</summary>
    private HashSet<string> Involved()
    {
        var machines = new HashSet<string>(StringComparer.Ordinal);
        for (long next = _violation; next > 0 && next <= _events.Count; next = _events[(int)next - 1].Cause)
        {
            machines.Add(_events[(int)next - 1].Machine);
        }

        return machines;
    }

    private static bool Extends(string text, string machine, SummaryLine? before) =>
        before is not null && before.Machine == machine && text.StartsWith(before.Text, StringComparison.Ordinal);

    private static string OneLine(string text)
    {
        int end = text.AsSpan().IndexOfAny('\r', '\n');
        string first = end < 0 ? text : text[..end];
        return first.Length <= TextMax ? first : $"{first[..TextMax]}…";
    }
}
