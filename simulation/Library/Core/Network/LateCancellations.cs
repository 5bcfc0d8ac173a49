// A real connect or accept may succeed although its token has just been cancelled, because the kernel has completed it before the
// cancellation arrives. Code that takes a cancelled token for a failed call then loses the connection. A call of the disk needs no choice:
// once it has begun, it always completes.

using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Network;

/// <summary>Decides whether a cancellation comes too late. Never for the scenario itself, or for a hosted program.</summary>
internal sealed class LateCancellations(World world)
{
    /// <summary>Whether a run has late cancellations. A recording without this choice has none.</summary>
    public const string OfRun = "network.late-cancellations";

    public const string OfCall = "network.late-cancellation";

    private const uint OffOneIn = 4;

    /// <summary>A long recording stores only its first choices. For a later one, a replay could not tell whether it has that.</summary>
    private const int EarlierChoicesMax = 100_000;

    private bool? _isOn;

    /// <summary>Makes the choice of the run at its first connect, so that a run without a network has none.</summary>
    public void NoteConnect(Incarnation process)
    {
        if (_isOn is null && process.Rules is not null)
        {
            _isOn = world.ChoicesMade < EarlierChoicesMax && world.ChooseOptional(OfRun, OffOneIn) != 0;
        }
    }

    public bool IsLate(Incarnation process) =>
        _isOn is true && process.Rules is not null && world.Choose(world.Site(OfCall), process.Machine, 2) == 1;
}
