using System.Diagnostics;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Linearizability.Formats;
using SimGraph.Simulation.TextFiles;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;
using Spectre.Console;

namespace SimGraph.Soak.Commands.Histories;

/// <summary>Checks history files, prints one line for each, and then explains those that are not linearizable.</summary>
internal sealed class HistoryFileCheck(HistoryModel model, TimeSpan timeout, long memoryBytes, Terminal terminal)
{
    /// <summary>The exit code for a history that was not decided within the limits; the same as for a liveness violation.</summary>
    private const int Unclear = 3;

    private const int NotLinearizable = 2;

    private const string StandardInput = "-";

    private const string NoMemory = "memory is running out; give the process more, or check a shorter history";

    /// <summary>The time spent on each explanation. A longer search seldom finds a smaller one.</summary>
    private static readonly TimeSpan ExplanationTimeout = TimeSpan.FromSeconds(1);

    private readonly List<(string File, JudgedHistory History)> _judged = [];

    public int Run(IReadOnlyList<string> files, string? picture)
    {
        var total = Stopwatch.StartNew();
        int width = files.Max(static file => file.Length);
        foreach (string file in files)
        {
            var time = Stopwatch.StartNew();
            JudgedHistory? judged = Judge(file, time);
            _judged.Add((file, judged ?? new JudgedHistory(new HistoryReport(Verdict.Unknown, 0, 0, 0, null, null))));
            WriteLine(file.PadRight(width), _judged[^1].History.Verdict, time.Elapsed);
            if (judged?.Verdict.Verdict is null or Verdict.Unknown)
            {
                string obstacle = judged is null ? NoMemory
                    : time.Elapsed > timeout ? "the time is up; raise --time-limit"
                    : "the limit of memory is reached; raise --memory, or check a shorter history";
                terminal.Out.WriteLine($"  Inconclusive: {obstacle}.");
            }
        }

        terminal.Out.WriteLine(
            $"{Quantity.Count(files.Count)} {(files.Count == 1 ? "history" : "histories")} in {Quantity.Time(total.Elapsed)}: "
            + $"{Count(Verdict.Linearizable)} linearizable, {Count(Verdict.NotLinearizable)} not, {Count(Verdict.Unknown)} unknown");
        Explain(picture);
        return Count(Verdict.NotLinearizable) > 0 ? NotLinearizable : Count(Verdict.Unknown) > 0 ? Unclear : ExitCodes.Held;
    }

    private int Count(Verdict verdict)
    {
        int count = 0;
        foreach ((_, JudgedHistory judged) in _judged)
        {
            count += judged.Verdict.Verdict == verdict ? 1 : 0;
        }

        return count;
    }

    /// <summary>Returns null if the process runs out of memory, as it can below the limit of the search.</summary>
    private JudgedHistory? Judge(string file, Stopwatch time)
    {
        try
        {
            JudgedHistory judged = model.Judge(Path.GetFileName(file), LinesOf(file), Limits(time, timeout));
            terminal.Interrupted.ThrowIfCancellationRequested();
            return judged;
        }
        catch (OutOfMemoryException)
        {
            return null;
        }
        catch (HistoryFormatException exception)
        {
            throw new UsageException($"{file}:{exception.Line}: {exception.Problem}");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new UsageException($"{file} cannot be read: {exception.Message}");
        }
    }

    private IEnumerable<string> LinesOf(string file)
    {
        using Stream stream = file == StandardInput ? Console.OpenStandardInput() : File.OpenRead(file);
        foreach (string line in TextFile.Lines(stream, file))
        {
            terminal.Interrupted.ThrowIfCancellationRequested();
            yield return line;
        }
    }

    private JudgeLimits Limits(Stopwatch time, TimeSpan timeout) => new()
    {
        MemoryBytesMax = memoryBytes,
        IsTimeUp = () => time.Elapsed > timeout || terminal.Interrupted.IsCancellationRequested,
    };

    private void WriteLine(string file, HistoryReport report, TimeSpan time)
    {
        (string verdict, Style style) = report.Verdict switch
        {
            Verdict.Linearizable => ("linearizable", new Style(Color.Green)),
            Verdict.NotLinearizable => ("NOT linearizable", new Style(Color.Red, decoration: Decoration.Bold)),
            _ => ("unknown", new Style(Color.Yellow, decoration: Decoration.Bold)),
        };
        terminal.Out.Write($"{file}  ");
        Write(verdict.PadRight(16), style);
        terminal.Out.WriteLine(
            $"  {Quantity.Count(report.Operations),7} operations  {Quantity.Count(report.Partitions),4} partitions"
            + $"  {Quantity.Count(report.States),9} states  {Quantity.Time(time),9}");
        if (report.Skipped is { Count: > 0 } skipped)
        {
            terminal.Out.WriteLine(skipped.Count == 1
                ? $"  1 line skipped, because it is not an event: line {skipped.First}"
                : $"  {Quantity.Count(skipped.Count)} lines skipped, because they are not events; the first is line {skipped.First}");
        }

        if (report.Containers.Count > 1)
        {
            terminal.Out.WriteLine(
                $"  The events come from {report.Containers.Count} containers, whose lines Docker may print out of order. "
                + "The verdict holds only if they are sorted by time.");
        }
    }

    /// <summary>Skips styles when there is no terminal: loading the renderer would take longer than most checks.</summary>
    private void Write(string text, Style style)
    {
        if (terminal.IsInteractive)
        {
            terminal.Console.Write(new Text(text, style));
        }
        else
        {
            terminal.Out.Write(text);
        }
    }

    /// <summary>Explains each history that is not linearizable, and draws the first one if a picture is wanted.</summary>
    private void Explain(string? picture)
    {
        string? drawing = null;
        foreach ((string file, JudgedHistory judged) in _judged)
        {
            if (judged.Verdict.Verdict != Verdict.NotLinearizable)
            {
                continue;
            }

            HistoryReport report = Explain(judged, isDrawn: picture is not null && drawing is null);
            terminal.Interrupted.ThrowIfCancellationRequested();
            drawing ??= report.Picture;
            terminal.Out.WriteLine();
            Write(file, new Style(decoration: Decoration.Bold));
            terminal.Out.WriteLine();
            foreach (string line in report.Explanation!.Split('\n'))
            {
                terminal.Out.WriteLine($"  {line}");
            }
        }

        if (drawing is not null)
        {
            WritePicture(picture!, drawing);
        }
    }

    private HistoryReport Explain(JudgedHistory judged, bool isDrawn)
    {
        try
        {
            return judged.Explain(Limits(Stopwatch.StartNew(), ExplanationTimeout), isDrawn);
        }
        catch (OutOfMemoryException)
        {
            return judged.Verdict with { Explanation = $"No explanation: {NoMemory}." };
        }
    }

    private void WritePicture(string file, string drawing)
    {
        OutputFile.Write("--picture", file, drawing);
        terminal.Out.WriteLine();
        terminal.Out.WriteLine($"Picture: {file}");
    }
}
