namespace SimGraph.Soak.Rendering;

/// <summary>Decides when a line of progress is due: every five seconds, or else four times in all, at growing intervals.</summary>
internal sealed class ProgressSchedule(bool isVerbose)
{
    private const int LinesMax = 4;
    private const int Growth = 8;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private TimeSpan _next = Interval;
    private int _lines;

    public bool TryTake(TimeSpan elapsed)
    {
        if (elapsed < _next || (!isVerbose && _lines == LinesMax))
        {
            return false;
        }

        _lines++;
        _next = isVerbose ? elapsed + Interval : elapsed * Growth;
        return true;
    }
}
