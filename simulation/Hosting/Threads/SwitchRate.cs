using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Threads;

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

    private uint? _average;
    private uint _untilSwitch;
    private long _second;
    private int _switches;

    public bool IsDue()
    {
        if (_untilSwitch-- > 0)
        {
            return false;
        }

        World world = machine.World;
        long second = world.Scheduler.NowTicks / TimeSpan.TicksPerSecond;
        (_second, _switches) = (second, second == _second ? _switches + 1 : 0);
        _average ??= 1u << (int)(2 * world.Choose(world.Site($"{site}.rate"), machine, rates));
        uint average = Math.Max(_average.Value, 1u << Math.Min(DoublingsMax, _switches / SwitchesPerDoubling));
        _untilSwitch = world.Choose(world.Site(site), machine, 2 * average);
        return true;
    }
}
