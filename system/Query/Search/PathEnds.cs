// Decides which side of a search from both ends advances: the one whose next level is cheaper. Listing the origins of a side is a cost too,
// because it may take a scan. They are listed once the search has done comparable work without them, so a path from one node to any of a
// million costs no more than a search from that node, and a path to one of a few costs no more than a search from both ends.

using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>The two sides of a search for paths.</summary>
internal sealed class PathEnds(
    ElementReader reader, ElementFilter start, EdgeStep step, Action<PathSide, ElementId, ElementId, ElementId>? onEdge = null)
{
    private const int Growth = 4;
    private long _listedMax = 1;

    public PathSide Forward { get; } = new(reader, step, start, isBackward: false) { OnEdge = onEdge };

    public PathSide Backward { get; } = new(reader, step, step.To!, isBackward: true) { OnEdge = onEdge };

    /// <summary>The sides have read every edge of every path of up to this length.</summary>
    public int Length => Forward.Radius + Backward.Radius;

    /// <summary>True if the sides have read every edge of every path.</summary>
    public bool IsExhausted => Forward.IsExhausted || Backward.IsExhausted;

    /// <summary>Lists the origins of at least one side, and returns that side.</summary>
    public async Task<PathSide> BeginAsync()
    {
        while (!Forward.IsListed && !Backward.IsListed)
        {
            await TryListAsync();
        }

        return Forward.IsListed ? Forward : Backward;
    }

    /// <summary>Reads a page of edges, or tries to list origins. Returns the side that has completed a level, if any.</summary>
    public async ValueTask<PathSide?> AdvanceAsync()
    {
        if (!(Forward.IsListed && Backward.IsListed) && Forward.Count + Backward.Count > _listedMax)
        {
            await TryListAsync();
            return null;
        }

        PathSide side = Forward.Cost <= Backward.Cost ? Forward : Backward;
        return await side.AdvanceAsync() ? side : null;
    }

    private async Task TryListAsync()
    {
        _listedMax *= Growth;
        await Forward.TryListAsync(_listedMax);
        await Backward.TryListAsync(_listedMax);
    }
}
