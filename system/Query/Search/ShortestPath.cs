// Breadth-first from both ends. As long as the sides have not met, every path is longer than the sum of their radii, so the first meeting
// gives a shortest path. Among several, the result has the smallest start node and the smallest edges, and equals the first result of
// AllPaths: it passes the meeting node that the forward side reaches first.

using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Finds a path with the fewest edges. Used once.</summary>
internal sealed class ShortestPath(ElementReader reader, ElementFilter start, EdgeStep step)
{
    private readonly PathEnds _ends = new(reader, start, step);

    // How many nodes of the forward side's unfinished level are known not to meet the backward side.
    private int _examined;

    /// <summary>Returns the path, or null if there is none.</summary>
    public async Task<NodePath?> FindAsync()
    {
        ElementId? meeting = await FindMeetingAsync(await _ends.BeginAsync());
        while (meeting is null && _ends.Length < step.Depth && !_ends.IsExhausted)
        {
            meeting = await FindMeetingAsync(await _ends.AdvanceAsync());
        }

        if (meeting is not { } middle)
        {
            return null;
        }

        (ElementId Edge, ElementId Node)[] before = [.. _ends.Forward.LinksFrom(middle).Reverse()];
        (ElementId Edge, ElementId Node)[] after = [.. _ends.Backward.LinksFrom(middle)];
        return new NodePath(
            [.. before.Select(static link => link.Node), middle, .. after.Select(static link => link.Node)],
            [.. before.Concat(after).Select(static link => link.Edge)]);
    }

    private async ValueTask<ElementId?> FindMeetingAsync(PathSide? completed)
    {
        (PathSide forward, PathSide backward) = (_ends.Forward, _ends.Backward);
        if (completed == backward)
        {
            _examined = 0;
            return await FindFirstAsync();
        }

        // The forward side reaches nodes in the order of their paths, so it need not complete its level.
        List<ElementId> nodes = completed is null ? forward.Next : forward.Level;
        bool isStart = completed is { Radius: 0 };
        for (; _examined < nodes.Count; _examined++)
        {
            if (await backward.DistanceAsync(nodes[_examined]) == backward.Radius
                && (isStart || backward.Radius == 0 || await forward.IsPassableAsync(nodes[_examined])))
            {
                return nodes[_examined];
            }
        }

        _examined = completed is null ? _examined : 0;
        return null;
    }

    /// <summary>Finds the first node of the forward side's level at which the backward side's new level meets it.</summary>
    private async ValueTask<ElementId?> FindFirstAsync()
    {
        (PathSide forward, PathSide backward) = (_ends.Forward, _ends.Backward);
        ElementId? first = null;
        foreach (ElementId node in backward.Level)
        {
            if (await forward.DistanceAsync(node) == forward.Radius
                && (first is not { } best || forward.RankOf(node) < forward.RankOf(best))
                && (forward.Radius == 0 || backward.Radius == 0 || await forward.IsPassableAsync(node)))
            {
                first = node;
            }
        }

        return first;
    }
}
