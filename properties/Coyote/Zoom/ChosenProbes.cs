using Microsoft.Coyote.Random;
using SimGraph.Runtime.Probes;
using Xunit;

namespace SimGraph.Coyote.Tests.Zoom;

/// <summary>
/// Lets Coyote decide the chance points: on half of the schedules they fire occasionally, as they do in the simulator. Create it inside the
/// scenario.
/// </summary>
internal sealed class ChosenProbes : IProbes
{
    private const int FiresOneIn = 4;
    private readonly Generator _generator = Generator.Create();
    private readonly bool _active;

    internal ChosenProbes() => _active = _generator.NextBoolean();

    public void Always(bool condition, string name) => Assert.True(condition, $"'{name}' must always hold");

    public void Sometimes(bool condition, string name)
    {
    }

    public void Reachable(string name)
    {
    }

    public void Unreachable(string name) => Assert.Fail($"'{name}' must never be reached");

    public bool Buggify(string site) => _active && _generator.NextInteger(FiresOneIn) == 0;
}
