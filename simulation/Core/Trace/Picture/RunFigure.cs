using System.Globalization;
using System.Net;
using System.Text;

namespace SimGraph.Simulation.Trace.Picture;

/// <summary>The drawing of a run as SVG.</summary>
/// <param name="events">The complete trace.</param>
/// <param name="rows">The events to draw, in order.</param>
/// <param name="causes">Numbers of the events that led to the violation.</param>
internal sealed class RunFigure(IReadOnlyList<TraceRecord> events, IReadOnlyList<TraceRecord> rows, HashSet<long> causes)
{
    private const double TimeWidth = 96;
    private const double LaneWidth = 284;
    private const double RowHeight = 17;
    private const double Top = 34;
    private const double Margin = 12;
    private const int LabelMax = 37;

    // The font's character width at label size. It sizes the background that keeps lines from showing between words.
    private const double LetterWidth = 6.95;

    private readonly StringBuilder _svg = new();
    private readonly List<string> _machines =
        [.. events.Select(static record => record.Machine).Distinct().Intersect(rows.Select(static row => row.Machine))];

    public string Draw(string title)
    {
        double width = Margin + TimeWidth + (_machines.Count * LaneWidth) + Margin;
        double height = Y(rows.Count) + Margin;
        _svg.Append(CultureInfo.InvariantCulture, $"<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width:0.#}\" "
            + $"height=\"{height:0.#}\" viewBox=\"0 0 {width:0.#} {height:0.#}\" role=\"img\" aria-label=\"{Escape(title)}\" "
            + $"font-family=\"{PageStyle.Mono}\" font-size=\"11.5\">\n")
            .Append(CultureInfo.InvariantCulture, $"<rect width=\"{width:0.#}\" height=\"{height:0.#}\" fill=\"#ffffff\"/>\n");
        foreach (string machine in _machines)
        {
            DrawLane(machine);
        }

        DrawChain();
        for (int row = 0; row < rows.Count; row++)
        {
            DrawRow(row);
        }

        return _svg.Append("</svg>\n").ToString();
    }

    private static double Y(int row) => Top + (row * RowHeight) + (RowHeight / 2);

    private double X(string machine) => Margin + TimeWidth + (_machines.IndexOf(machine) * LaneWidth) + 8;

    private void DrawLane(string machine)
    {
        double x = X(machine);
        _svg.Append(CultureInfo.InvariantCulture, $"<text x=\"{x - 4:0.#}\" y=\"20\" fill=\"#1d2126\" font-weight=\"700\" "
            + $"font-size=\"13\">{Escape(machine)}</text>\n");
        foreach (MachineLife life in MachineLife.Of(events.Where(record => record.Machine == machine)))
        {
            (double from, double to) =
                (Y(RowFrom(life.From)) - (RowHeight / 2), life.To == long.MaxValue ? Y(rows.Count) : Y(RowFrom(life.To)));
            if (to > from)
            {
                string look = life.State == MachineState.Paused ? "stroke=\"#b8bec6\" stroke-width=\"3\" stroke-dasharray=\"2 4\""
                    : "stroke=\"#c9d9ea\" stroke-width=\"6\"";
                _svg.Append(
                    CultureInfo.InvariantCulture, $"<line x1=\"{x:0.#}\" y1=\"{from:0.#}\" x2=\"{x:0.#}\" y2=\"{to:0.#}\" {look}/>\n");
            }
        }
    }

    /// <summary>The first row at or after an event.</summary>
    private int RowFrom(long number)
    {
        int row = 0;
        while (row < rows.Count && rows[row].Number < number)
        {
            row++;
        }

        return row;
    }

    /// <summary>Connects the consecutive visible events of the violation's causal chain.</summary>
    private void DrawChain()
    {
        (double X, double Y)? before = null;
        for (int row = 0; row < rows.Count; row++)
        {
            if (!causes.Contains(rows[row].Number))
            {
                continue;
            }

            (double X, double Y) here = (X(rows[row].Machine), Y(row));
            if (before is { } from)
            {
                _svg.Append(CultureInfo.InvariantCulture, $"<line x1=\"{from.X:0.#}\" y1=\"{from.Y:0.#}\" x2=\"{here.X:0.#}\" "
                    + $"y2=\"{here.Y:0.#}\" stroke=\"#b3261e\" stroke-width=\"1.3\" opacity=\"0.75\"/>\n");
            }

            before = here;
        }
    }

    private void DrawRow(int row)
    {
        TraceRecord record = rows[row];
        (double x, double y) = (X(record.Machine), Y(row));
        string colour = causes.Contains(record.Number) ? "#b3261e" : record.Kind switch
        {
            TraceKind.Fault or TraceKind.Crash or TraceKind.PowerLoss or TraceKind.Pause or TraceKind.Wipe or TraceKind.DiskLoss
                or TraceKind.ClockJump or TraceKind.ClockDrift => "#8a5300",
            TraceKind.Client => "#2b5d20",
            TraceKind.Note or TraceKind.Output => "#4a5058",
            _ => "#16324f",
        };
        if (row == 0 || rows[row - 1].At != record.At)
        {
            _svg.Append(CultureInfo.InvariantCulture, $"<text x=\"{Margin + TimeWidth - 14:0.#}\" y=\"{y + 4:0.#}\" text-anchor=\"end\" "
                + $"fill=\"#7a828c\">{record.At.TotalSeconds:0.000000}</text>\n");
        }

        string label = LabelOf(record);
        string weight = record.Kind is TraceKind.Violation or TraceKind.Phase ? " font-weight=\"700\"" : string.Empty;
        _svg.Append(CultureInfo.InvariantCulture, $"<g><title>{Escape(EventLine.Format(record).Trim())}</title><circle cx=\"{x:0.#}\" "
            + $"cy=\"{y:0.#}\" r=\"2.7\" fill=\"{colour}\"/>")
            .Append(CultureInfo.InvariantCulture, $"<rect x=\"{x + 6:0.#}\" y=\"{y - 7:0.#}\" "
                + $"width=\"{(label.Length * LetterWidth) + 4:0.#}\" height=\"14\" fill=\"#ffffff\"/>")
            .Append(
                CultureInfo.InvariantCulture,
                $"<text x=\"{x + 8:0.#}\" y=\"{y + 4:0.#}\" fill=\"{colour}\"{weight}>{Escape(label)}</text></g>\n");
    }

    private static string LabelOf(TraceRecord record)
    {
        string detail = EventLine.DetailOf(record);
        string label = record.Kind is TraceKind.Note or TraceKind.Client or TraceKind.Output ? detail
            : $"{EventLine.NameOf(record.Kind)} {detail}";
        return label.Length <= LabelMax ? label : string.Concat(label.AsSpan(0, LabelMax - 1), "…");
    }

    private static string Escape(string text) => WebUtility.HtmlEncode(text);
}
