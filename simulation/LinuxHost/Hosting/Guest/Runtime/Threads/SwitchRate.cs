using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>
/// Chooses the switch points of one kind at which a process switches threads. The average interval is chosen once, and each interval is
/// drawn around it.
/// </summary>
/// <param name="machine">The machine of the process.</param>
/// <param name="site">The name of the choices.</param>
/// <param name="rates">The number of average intervals to choose from: 1, 4, 16 points, and so on.</param>
internal sealed class SwitchRate(Machine machine, string site, uint rates)
{
    // A stress loop would switch millions of times. So within a virtual second, intervals double after each this many switches.
    private const int SwitchesPerDoubling = 500;
    private const int DoublingsMax = 16;

    // A short program would rarely meet a long interval. So the average is at most this fraction of the points so far.
    private const int PointsPerEarlyInterval = 16;

    // Only the first switches in a virtual second may pause, so that the program does not become much slower.
    private const int PausesMax = 50;

    private uint? _average;
    private uint _untilSwitch;
    private long _points;
    private long _second;
    private int _switches;

    /// <summary>Whether the first points of each second all switch and pause, so that a race at a known place needs no luck.</summary>
    public bool IsEager { get; init; }

    private World World => machine.World;

    public bool IsDue()
    {
        _points++;
        if (_untilSwitch-- > 0)
        {
            return false;
        }

        long second = World.Scheduler.NowTicks / TimeSpan.TicksPerSecond;
        (_second, _switches) = (second, second == _second ? _switches + 1 : 0);
        _average ??= 1u << (int)(2 * World.Choose(World.Site($"{site}.rate"), machine, rates));
        long least = 1L << Math.Min(DoublingsMax, _switches / SwitchesPerDoubling);
        long average = Math.Max(least, Math.Min(_average.Value, _points / PointsPerEarlyInterval));
        _untilSwitch = IsEager && _switches < PausesMax ? 0 : World.Choose(World.Site(site), machine, 2 * (uint)average);
        return true;
    }

    /// <summary>
    /// Whether the thread that is being switched out pauses for a moment. Steps are so short that requests from the network would
    /// otherwise hardly ever overlap.
    /// </summary>
    public bool Pauses() => _switches < PausesMax && (IsEager || World.Choose(World.Site("hosted.switch.pause"), machine, 2) == 1);
}
