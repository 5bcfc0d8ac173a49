// A real connect or accept may succeed although its token has just been cancelled, because the kernel has completed it before the
// cancellation arrives. Code that takes a cancelled token for a failed call then loses the connection. A call of the disk needs no choice:
// once it has begun, it always completes.

using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Network;

/// <summary>Decides whether a cancellation comes too late, for the processes that have <see cref="StandingRules"/>.</summary>
internal sealed class LateCancellations(World world)
{
    /// <summary>Whether a run has late cancellations. A recording without this choice has none.</summary>
    public const string OfRun = "network.late-cancellations";

    public const string OfCall = "network.late-cancellation";

    private const uint OffOneIn = 4;

    private bool? _isOn;

    /// <summary>Makes the choice of the run at its first connect, because a long recording stores only its first choices.</summary>
    public void NoteConnect(Incarnation process)
    {
        if (_isOn is null && process.Rules is not null)
        {
            _isOn = world.ChooseOptional(OfRun, OffOneIn) != 0;
        }
    }

    public bool IsLate(Incarnation process) =>
        _isOn is true && process.Rules is not null && world.Choose(world.Site(OfCall), process.Machine, 2) == 1;
}
