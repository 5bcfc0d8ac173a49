using SimGraph.Runtime.Probes;
using SimGraph.Simulation.Choices;

namespace SimGraph.Simulation.Kernel;

/// <summary>
/// The probes of one machine. The world keeps the counts. As in FoundationDB, a chance point is enabled or disabled once per run, and fires
/// at random if enabled.
/// </summary>
internal sealed class SimulatedProbes(Machine machine) : IProbes
{
    private const uint ActivePercent = 25;
    private const uint FirePercent = 25;
    private readonly Dictionary<string, ChoiceSite?> _chancePoints = new(StringComparer.Ordinal);

    public void Always(bool condition, string name)
    {
        machine.World.Probes.Count(name, ProbeKind.Always, hit: true);
        if (!condition)
        {
            machine.Fail(ViolationClass.Safety, name, $"'{name}' must always hold, and does not on {machine.Name}");
        }
    }

    public void Sometimes(bool condition, string name)
    {
        machine.World.Probes.Count(name, ProbeKind.Sometimes, condition);
        if (condition)
        {
            Visit(name);
        }
    }

    public void Reachable(string name)
    {
        machine.World.Probes.Count(name, ProbeKind.Reachable, hit: true);
        Visit(name);
    }

    public void Unreachable(string name) =>
        machine.Fail(ViolationClass.Safety, name, $"'{name}' must never be reached, and was on {machine.Name}");

    public bool Buggify(string site)
    {
        World world = machine.World;
        if (!world.Options.ChancePoints)
        {
            return false;
        }

        if (!_chancePoints.TryGetValue(site, out ChoiceSite? fire))
        {
            bool active = world.Choose(world.Site($"chance-point.active.{site}"), world.Harness, 100) < ActivePercent;
            fire = active ? world.Site($"chance-point.fire.{site}") : null;
            _chancePoints.Add(site, fire);
        }

        if (fire is null || world.ChancePointsHealed || world.Hold.IsActive || world.Choose(fire, machine, 100) >= FirePercent
            || world.Options.Variation?.OmitsFaultsIn(world.Scheduler.Steps) is true)
        {
            return false;
        }

        world.CountFault($"chance-point.{site}");
        machine.Process?.Disturbances.Note(Disturbance.OfBackground);
        Visit(site);
        return true;
    }

    private void Visit(string name) => machine.World.Trace.Triggers.Observe(machine, name);
}
