namespace SimGraph.Properties.Queries;

/// <summary>How many of the nearest nodes the searches of a run found.</summary>
internal sealed class NearestRecall
{
    // A few misses prove nothing, and a single search can miss everything.
    private const int WantedMin = 50;
    private const double Floor = 0.8;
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
            _wanted < WantedMin || _found >= Floor * _wanted, "recall",
            $"searches found {_found} of the {_wanted} nearest nodes, but a correct index finds more than {Floor:P0}");
    }
}
