using System.Globalization;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Reports.Stories;

namespace SimGraph.Simulation.Trace;

/// <summary>The faults, messages and operations that led to a violation, in a few lines.</summary>
public sealed class EventSummary
{
    private const int ViolationLengthMax = 170;
    private readonly List<TraceRecord> _events = [];

    /// <summary>Adds the next event of a run. Use it as the <c>TraceListener</c> of the run's request.</summary>
    public void Add(TraceRecord happened)
    {
        ArgumentNullException.ThrowIfNull(happened);
        if (_events is not [.., { Kind: TraceKind.Violation }])
        {
            // A caller may pass only some events of a run, but a story finds an event by its number.
            long number = _events.Count + 1;
            _events.Add(happened.Number == number && happened.Cause < number ? happened : happened with { Number = number, Cause = 0 });
        }
    }

    /// <summary>Returns the most informative lines, in order of virtual time.</summary>
    /// <param name="linesMax">The maximum number of lines.</param>
    public IReadOnlyList<string> Lines(int linesMax = 15)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(linesMax, 1);
        Violation? violation = null;
        StoryLine[] end = [];
        if (_events is [.., { Kind: TraceKind.Violation } last])
        {
            violation = new Violation((ViolationClass)last.First, string.Empty, last.Text ?? string.Empty, last.Step, last.At);
            string text = StoryText.Printable($"VIOLATION {StoryText.FirstLine(violation.Message)}", ViolationLengthMax);
            end = [new(last.Number, last.At, text)];
        }

        return
        [
            .. StorySelection.Of(new RecordedRun(string.Empty, _events, violation), linesMax - end.Length).Lines.Concat(end)
                .Select(static line => string.Create(CultureInfo.InvariantCulture, $"{line.At.TotalSeconds,10:0.000000} s  {line.Text}")),
        ];
    }
}
