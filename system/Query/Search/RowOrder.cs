using System.Collections.Immutable;
using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Compares rows of values: numbers by value, other values by kind first. Missing values sort last in both directions.</summary>
/// <param name="isDescending">The direction of each column; if empty, all are ascending.</param>
internal sealed class RowOrder(ImmutableArray<bool> isDescending) : IComparer<PropertyValue[]>
{
    public int Compare(PropertyValue[]? left, PropertyValue[]? right)
    {
        for (int i = 0; i < left!.Length; i++)
        {
            int order = Compare(left[i], right![i], i < isDescending.Length && isDescending[i]);
            if (order != 0)
            {
                return order;
            }
        }

        return 0;
    }

    private static int Compare(PropertyValue left, PropertyValue right, bool isDescending)
    {
        if (left.Kind == PropertyKind.None || right.Kind == PropertyKind.None)
        {
            return (left.Kind == PropertyKind.None).CompareTo(right.Kind == PropertyKind.None);
        }

        int order = PropertyOrder.CompareValues(left, right);
        return isDescending ? -order : order;
    }
}
