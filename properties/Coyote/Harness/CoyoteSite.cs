using Microsoft.Coyote.Runtime;
using SimGraph.Coyote.Platform;
using SimGraph.Runtime.Probes;
using Xunit;

namespace SimGraph.Coyote.Tests.Harness;

/// <summary>Machines that share a clock and a network. Create it inside the scenario.</summary>
internal sealed class CoyoteSite(int pausesPerTimer = 30)
{
    private static readonly TimeSpan Horizon = TimeSpan.FromSeconds(10);
    private readonly CoyoteClock _clock = new();
    private readonly CoyoteNetwork _network = new();
    private readonly CoyoteSockets _sockets = new();
    private readonly List<CoyotePlatform> _machines = [];

    internal CoyotePlatform AddMachine(string name, IProbes? probes = null)
    {
        var machine = new CoyotePlatform(name, _clock, _network, _sockets, probes);
        _machines.Add(machine);
        return machine;
    }

    /// <summary>Resets every connection, as if a switch had lost power.</summary>
    internal void ResetConnections() => _network.ResetAll();

    /// <summary>Sets <see cref="CoyoteDisk.IsInstant"/> on every machine.</summary>
    internal void SetDisksInstant(bool isInstant) => _machines.ForEach(machine => machine.Files.IsInstant = isInstant);

    /// <summary>Advances time to the next timer and fires it. Returns false if none is due soon.</summary>
    internal bool FireNextTimer() => _clock.FireNext(Horizon);

    /// <summary>Fires timers one at a time until the condition holds or the maximum is reached.</summary>
    internal async Task DriveTimeAsync(int timersMax, Func<bool> until)
    {
        for (int timer = 0; timer < timersMax && !until(); timer++)
        {
            FireNextTimer();
            await Task.Yield();

            // If time advanced any faster, no work could finish: every election would be overtaken by the next.
            for (int pause = 0; pause < pausesPerTimer && !until(); pause++)
            {
                SchedulingPoint.Yield();
            }
        }
    }

    /// <summary>Asserts that no listener, connection, socket, timer or file is left open.</summary>
    internal void AssertNothingLeft()
    {
        Assert.Equal(0, _network.OpenListeners);
        Assert.Equal(0, _network.OpenConnections);
        Assert.Equal(0, _sockets.OpenSockets);
        Assert.Equal(0, _clock.PendingTimers);
        Assert.All(_machines, machine => Assert.Equal(0, machine.Files.OpenFiles));
    }
}
