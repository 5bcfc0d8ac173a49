// Renders a run as a self-contained page without scripts: one column per machine, with time from top to bottom. Of tens of thousands of
// events it shows only faults and lifecycle events, the output of programs and clients, and the causal chain of the violation, including
// its messages. The other events are in the event log, under the same numbers.

using System.Globalization;
using System.Net;
using System.Text;

namespace SimGraph.Simulation.Trace.Picture;

/// <summary>Draws a run as an HTML page.</summary>
public static class RunPicture
{
    private const int RowsMax = 500;

    /// <param name="events">The complete trace.</param>
    /// <param name="title">The name of the run.</param>
    /// <param name="verdict">The run's result.</param>
    public static string Draw(IReadOnlyList<TraceRecord> events, string title, string verdict)
    {
        IReadOnlyList<TraceRecord> chain = CausalSlice.Of(events, TraceKind.Violation);
        var causes = new HashSet<long>(chain.Select(static record => record.Number));
        List<TraceRecord> rows = [.. events.Where(record => causes.Contains(record.Number) || IsOfInterest(record))];
        int left = Math.Max(0, rows.Count - RowsMax);
        rows.RemoveRange(0, left);
        var page = new StringBuilder();
        page.Append("<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"/><title>").Append(Escape(title))
            .Append("</title>\n<style>\n").Append(PageStyle.Sheet)
            .Append("\n</style></head><body>\n<h1>").Append(Escape(title)).Append("</h1>\n<pre>").Append(Escape(verdict))
            .Append("</pre>\n<p>A column for each machine, time from top to bottom, not to scale; a bar while its process runs, ")
            .Append("dashed while it is paused.");
        if (chain.Count > 0)
        {
            page.Append(" Events in red led to the violation, each to the next; red lines are messages among them.");
        }

        page.Append(CultureInfo.InvariantCulture, $" Hover for details. {rows.Count:N0} of {events.Count:N0} events are shown");
        page.Append(
            left > 0 ? string.Create(CultureInfo.InvariantCulture, $"; {left:N0} earlier ones are omitted") : string.Empty)
            .Append(": all of them are in the event log, under the same numbers.</p>\n<div class=\"figure\">")
            .Append(new RunFigure(events, rows, causes).Draw(title)).Append("</div>\n</body></html>\n");
        return page.ToString();
    }

    private static bool IsOfInterest(TraceRecord record) => record.Kind switch
    {
        TraceKind.Note => record.Text?.StartsWith("task ", StringComparison.Ordinal) is false,
        TraceKind.Client or TraceKind.Output or TraceKind.Partition or TraceKind.DiskLoss or TraceKind.Phase or TraceKind.Fault => true,
        _ => record.Kind is >= TraceKind.Boot and <= TraceKind.Violation,
    };

    private static string Escape(string text) => WebUtility.HtmlEncode(text);
}
