// The interface between the two engines: the simulator keeps its own single thread, clock and faults, and requests every integer from
// Coyote. Nothing is rewritten and no operation moves between threads, so a run makes about a million choices per second, all covered by
// Coyote's seeds, reports and traces. Coyote draws these integers uniformly; its scheduling strategies do not apply to them.

using Microsoft.Coyote.Random;
using SimGraph.Simulation.Choices;

namespace SimGraph.Properties.Coyote;

/// <summary>
/// Lets Coyote's engine make every choice of a run. Create one inside each iteration, because it is bound to the running engine.
/// </summary>
/// <param name="boundMax">
/// A choice with a larger bound is split into this many ranges: Coyote picks the range, and the value within it is derived from the
/// choice's identity. By default Coyote picks every value itself.
/// </param>
public sealed class CoyoteChoices(uint boundMax = uint.MaxValue) : IChoiceSource
{
    private const int Half = 1 << 16;
    private readonly Generator _generator = Generator.Create();
    private readonly SeededChoices _within = new(seed: 0);

    public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound)
    {
        if (bound <= 1)
        {
            return 0;
        }

        if (bound > boundMax)
        {
            ulong part = (ulong)_generator.NextInteger((int)boundMax);
            ulong from = part * bound / boundMax;
            ulong to = (part + 1) * bound / boundMax;
            return (uint)from + _within.Next(site, machine, ordinal, (uint)(to - from));
        }

        if (bound <= int.MaxValue)
        {
            return (uint)_generator.NextInteger((int)bound);
        }

        // Coyote's integers are signed, so a larger one is composed of two. Results beyond the bound map to the last value.
        uint high = (uint)_generator.NextInteger((int)(((bound - 1) / Half) + 1));
        uint low = (uint)_generator.NextInteger(Half);
        return Math.Min((high * Half) + low, bound - 1);
    }
}
