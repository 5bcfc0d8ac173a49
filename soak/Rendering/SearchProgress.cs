using System.Diagnostics;

namespace SimGraph.Soak.Rendering;

/// <summary>Prints the progress of a search, one line every few seconds.</summary>
internal sealed class SearchProgress(Terminal terminal) : IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private TimeSpan _shown;
    private string? _last;

    public void Show(string status)
    {
        _last = $"{Quantity.Time(_clock.Elapsed)}: {status}";
        if (_clock.Elapsed - _shown >= Interval)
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
        terminal.Out.WriteLine(_last);
        terminal.Out.Flush();
        _last = null;
        _shown = _clock.Elapsed;
    }
}
