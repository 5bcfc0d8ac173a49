namespace SimGraph.Properties.Queries;

/// <summary>How many of the nearest nodes the searches of a run found.</summary>
/// <param name="wantedMin">A few misses prove nothing, and a single search can miss everything.</param>
/// <param name="floor">The share that every correct index finds.</param>
internal sealed class NearestRecall(int wantedMin, double floor)
{
    private int _wanted;
    private int _found;

    public void Add(int wanted, int found)
    {
        _wanted += wanted;
        _found += found;
    }

    public void Judge(QueryMachine machine)
    {
        machine.World.Count("query.nearest-wanted", _wanted);
        machine.World.Count("query.nearest-found", _found);
        machine.Check(
            _wanted < wantedMin || _found >= floor * _wanted, "recall",
            $"searches found {_found} of the {_wanted} nearest nodes, but a correct index finds more than {floor:P0}");
    }
}
