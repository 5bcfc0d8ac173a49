using System.Runtime.CompilerServices;
using SimGraph.Rules.Coverage;

namespace SimGraph.Hosting.Guest.Runtime.Races;

/// <summary>The locations of a process, by object and offset. A static field has no object, and its address is its offset.</summary>
internal sealed class ShadowMemory(Action<CoverageGap> noteGap)
{
    private readonly ConditionalWeakTable<object, Shadow> _objects = [];
    private readonly Shadow _statics = new();
    private int _locations;

    public Shadow? Find(object? owner) => owner is null ? _statics : _objects.TryGetValue(owner, out Shadow? shadow) ? shadow : null;

    public Shadow Of(object? owner)
    {
        if (Find(owner) is not { } shadow)
        {
            _objects.Add(owner!, shadow = new Shadow());
        }

        return shadow;
    }

    public Location At(Shadow shadow, nint offset)
    {
        if (shadow.Find(offset) is { } known)
        {
            return known;
        }

        // Forgetting all accesses together with all releases invents no race. The count ignores the collector, so a run repeats.
        if (!CheckLimits.Locations.Allows(++_locations, noteGap))
        {
            _locations = 1;
            _statics.Clear();
            foreach ((_, Shadow other) in _objects)
            {
                other.Clear();
            }
        }

        return shadow.Add(offset);
    }
}
