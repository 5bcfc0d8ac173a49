// The general watch for hangs needs a program without timers, but a hung test often leaves a periodic one. Real tests are short, so the
// virtual time of a test is simply limited.

using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Session.Observations;

/// <summary>Ends a run in which a test, or the set-up or tear-down around it, does not end.</summary>
internal sealed class TestHangs
{
    private const int MinutesMax = 10;

    // A test that polls takes many steps, so it gets less time.
    private const int BusyMinutesMax = 2;
    private const int BusySteps = 50_000;

    private readonly World _world;
    private (TimeSpan Time, long Steps) _start;

    public TestHangs(HostedProcess process)
    {
        _world = process.Machine.World;
        Restart();

        // The timer ends with the machine.
        _ = process.Platform.Clock.CreateTimer(_ => Check(), null, TimeSpan.FromMinutes(1), TimeSpan.FromMinutes(1));
    }

    public void Restart() => _start = (_world.Now, _world.Scheduler.Steps);

    /// <summary>Leaves out a time in which the process will not run.</summary>
    public void Postpone(TimeSpan time) => _start = (_world.Now + time, _world.Scheduler.Steps);

    private void Check()
    {
        int minutes = (int)Math.Round((_world.Now - _start.Time).TotalMinutes);
        if (minutes >= (_world.Scheduler.Steps - _start.Steps < BusySteps ? MinutesMax : BusyMinutesMax))
        {
            _world.Fail(ViolationClass.Liveness, HostedChecks.Hang, $"The test has not ended after {minutes} virtual minutes.");
        }
    }
}
