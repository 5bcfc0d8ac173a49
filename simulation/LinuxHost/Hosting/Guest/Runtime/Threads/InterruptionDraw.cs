// The length of a test is unknown when its run begins. So each distance between two interruptions is drawn below a power of two, and the
// power is drawn too: some seeds suit a test with ten points, and others one with thousands.

using SimGraph.Hosting.Patching;
using SimGraph.Simulation.Choices;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Chooses the points at which one seed interrupts the threads of its tests.</summary>
internal sealed class InterruptionDraw
{
    public static readonly TimeSpan StallMax = TimeSpan.FromMilliseconds(100);

    private const int SeedsPerStalling = 3;
    private const int StallsMax = 3;

    // A stress loop would switch millions of times. So the distances double after each this many switches.
    private const int SwitchesPerDoubling = 40;
    private const int DistanceBitsMax = 30;

    private readonly PlanChoices _choices;
    private readonly bool _includesPackages;
    private readonly bool _stallsAtAccesses;
    private readonly int _switchesPerTest;
    private readonly int _switchBits;
    private int _switchesLeft;
    private int _switches;
    private int _untilSwitch;
    private int _stallsLeft;
    private int _untilStall;

    public InterruptionDraw(ulong seed)
    {
        _choices = new PlanChoices(new SeededChoices(seed));

        // Packages have many more points than the tested code, and would use up the few switches of most seeds.
        _includesPackages = Draw("packages", 3) == 0;

        // Either a few switches, as PCT places for a bug of depth 1 to 4, or switches at a steady rate.
        bool isSteady = Draw("steady", 2) == 0;
        _switchesPerTest = isSteady ? int.MaxValue : Draw("switches", 4);
        _switchBits = isSteady ? 1 + DrawSmall("rate", 9) : 2 + DrawSmall("scale", 10);

        _stallsLeft = Draw("stalls", SeedsPerStalling) == 0 ? StallsMax : 0;
        _stallsAtAccesses = Draw("stalls-at-accesses", 2) == 0;
        _untilStall = DrawStallDistance();
    }

    public void BeginTest() => (_switchesLeft, _untilSwitch) = (_switchesPerTest, DrawSwitchDistance());

    /// <summary>Returns the length of the stall at a point, zero for a switch, or null for no interruption.</summary>
    /// <param name="call">The kind of the access; null where a thread starts or continues.</param>
    /// <param name="hasRivals">Whether another thread could run. Otherwise a switch would change nothing.</param>
    public TimeSpan? Next(ThreadCall? call, bool hasRivals)
    {
        if (call == ThreadCall.SwitchInPackage && !_includesPackages)
        {
            return null;
        }

        if (_stallsLeft > 0 && (call is null || _stallsAtAccesses) && _untilStall-- == 0)
        {
            (_stallsLeft, _untilStall) = (_stallsLeft - 1, DrawStallDistance());

            // The longest stall finds the most, and shrinking finds the margin. But it can also hide what a shorter one shows.
            return Draw("stall.is-short", 3) > 0 ? StallMax
                : TimeSpan.FromMilliseconds(1 + Draw("stall.length", (int)StallMax.TotalMilliseconds));
        }

        if (_switchesLeft > 0 && hasRivals && _untilSwitch-- == 0)
        {
            (_switchesLeft, _switches) = (_switchesLeft - 1, _switches + 1);
            _untilSwitch = DrawSwitchDistance();
            return TimeSpan.Zero;
        }

        return null;
    }

    private int DrawSwitchDistance() => Draw("switch", 1 << Math.Min(DistanceBitsMax, _switchBits + (_switches / SwitchesPerDoubling)));

    private int DrawStallDistance() => Draw("stall", 2 << DrawSmall("stall.scale", _stallsAtAccesses ? 13 : 8));

    // Most tests are short.
    private int DrawSmall(string option, int bound) => Math.Min(Draw(option, bound), Draw(option, bound));

    private int Draw(string option, int bound) => _choices.Draw($"test.interruptions.{option}", bound);
}
