using System.Runtime.InteropServices;
using SimGraph.Rules.Coverage;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>The ranges of one array that calls of the framework have used. A range costs the same, whatever its length.</summary>
internal sealed class RangeHistory
{
    private readonly List<(ArrayRange Range, Access Access)> _ranges = [];

    public ReadOnlySpan<(ArrayRange Range, Access Access)> Ranges => CollectionsMarshal.AsSpan(_ranges);

    /// <summary>Returns false if that has displaced a range whose access does not precede this one.</summary>
    public bool Add(ArrayRange range, in Access access)
    {
        int kept = 0;
        for (int i = 0; i < _ranges.Count; i++)
        {
            (ArrayRange known, Access earlier) = _ranges[i];

            // A loop that fills an array piece by piece needs one entry.
            if (earlier.Actor == access.Actor && earlier.Time == access.Time && earlier.Kind == access.Kind && earlier.Site == access.Site
                && known.Touches(range))
            {
                range = new ArrayRange(Math.Min(known.Start, range.Start), Math.Max(known.End, range.End));
            }
            else if (!range.Contains(known) || !access.Actor.Follows(earlier) || (earlier.Writes && !access.Writes))
            {
                _ranges[kept++] = _ranges[i];
            }
        }

        _ranges.RemoveRange(kept, _ranges.Count - kept);
        _ranges.Add((range, access));
        if (_ranges.Count <= CheckLimits.ArrayRanges.Max)
        {
            return true;
        }

        Access displaced = _ranges[0].Access;
        _ranges.RemoveAt(0);
        return access.Actor.Follows(displaced);
    }
}
