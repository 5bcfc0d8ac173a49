using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Computes the sort keys of elements: property values, or a vector distance.</summary>
internal sealed class ElementOrder
{
    private readonly GraphSearch _search;
    private readonly VectorMeasure? _measure;
    private readonly VectorEntry? _target;

    public ElementOrder(GraphSearch search)
    {
        _search = search;
        if (search.Nearest is { } nearest)
        {
            _measure = new VectorMeasure(nearest.Distance, nearest.Vector.Length);
            _target = EntryOf([.. nearest.Vector]);
        }
    }

    /// <summary>Returns the sort keys of an element, or null if it has no comparable vector and is excluded.</summary>
    public PropertyValue[]? ValuesOf(PropertyMap properties)
    {
        if (_search.Nearest is { } nearest)
        {
            return properties.TryGet(nearest.Key, out PropertyValue value) && value.Kind == PropertyKind.Vector
                && value.AsVector() is var vector && _measure!.FindFault(vector) is null
                ? [PropertyValue.From(_measure.Between(EntryOf(vector), _target!))]
                : null;
        }

        PropertyValue[] values = new PropertyValue[_search.Sort.Length];
        for (int i = 0; i < values.Length; i++)
        {
            properties.TryGet(_search.Sort[i].Key, out values[i]);
        }

        return values;
    }

    private VectorEntry EntryOf(float[] vector) => new(vector, _measure!.LengthOf(vector), layers: 0);
}
