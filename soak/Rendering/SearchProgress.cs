using System.Diagnostics;

namespace SimGraph.Soak.Rendering;

/// <summary>Prints the progress of a search.</summary>
internal sealed class SearchProgress(Terminal terminal) : IDisposable
{
    private readonly ProgressSchedule _schedule = new(isVerbose: true);
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private string? _last;

    public TextWriter Output { get; init; } = terminal.Out;

    public void Show(string status)
    {
        _last = $"{Quantity.Time(_clock.Elapsed)}: {status}";
        if (_schedule.TryTake(_clock.Elapsed))
        {
            Write();
        }
    }

    public void Dispose()
    {
        if (_last is not null)
        {
            Write();
        }
    }

    private void Write()
    {
        Output.WriteLine(_last);
        Output.Flush();
        _last = null;
    }
}
