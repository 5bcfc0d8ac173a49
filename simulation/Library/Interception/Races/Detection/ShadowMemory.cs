using System.Runtime.CompilerServices;
using SimGraph.Rules.Coverage;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>The locations of a process, by object and offset. A static field has no object, and its address is its offset.</summary>
internal sealed class ShadowMemory(IObjectTable<Shadow>? objects, Action<CoverageGap> noteGap)
{
    private readonly IObjectTable<Shadow> _objects = objects ?? new HashedTable();
    private readonly Shadow _statics = new();
    private int _locations;

    public Shadow? Find(object? owner) => owner is null ? _statics : _objects.Find(owner);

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
            foreach (Shadow other in _objects.Values)
            {
                other.Clear();
            }
        }

        return shadow.Add(offset);
    }

    private sealed class HashedTable : IObjectTable<Shadow>
    {
        private readonly ConditionalWeakTable<object, Shadow> _table = [];

        public IEnumerable<Shadow> Values => _table.Select(static entry => entry.Value);

        public Shadow? Find(object subject) => _table.TryGetValue(subject, out Shadow? shadow) ? shadow : null;

        public void Add(object subject, Shadow value) => _table.Add(subject, value);
    }
}
