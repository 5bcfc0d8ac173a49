using SimGraph.Storage.Graph;
using SimGraph.Transfer.Cells;

namespace SimGraph.Transfer.GraphMl;

/// <summary>Collects the labels or the type, and the properties, of one node or edge.</summary>
/// <param name="keys">The keys of the file.</param>
/// <param name="labelAttribute">The value of the attribute <c>labels</c> of a node, or <c>label</c> of an edge.</param>
/// <param name="ignore">Counts a part of the file that is not imported.</param>
internal sealed class GraphMlElement(GraphMlKeys keys, string? labelAttribute, Action<string> ignore)
{
    /// <summary>Precedes the name of an implicit property if the data of the element uses that name.</summary>
    private const string ImplicitPrefix = "graphml.";

    private readonly Dictionary<string, PropertyValue> _properties = [];
    private readonly OrderedDictionary<string, PropertyValue> _implicit = [];
    private readonly OrderedDictionary<string, (GraphMlKey Key, string Text)> _labelData = [];

    /// <summary>Adds the content of a <c>data</c> element.</summary>
    public void AddData(GraphMlKey key, string text)
    {
        if (keys.ConventionOf(key) is not { } convention)
        {
            AddProperty(key, text);
        }
        else if (text.Length > 0 && !_labelData.TryAdd(convention, (key, text)) && _labelData[convention].Text != text)
        {
            ignore($"further values of '{key.Name}' in one element");
        }
    }

    /// <summary>Adds a property for something that GraphML expresses outside of data, such as an id.</summary>
    public void AddImplicit(string name, PropertyValue value)
    {
        if (!_implicit.TryAdd(name, value))
        {
            ignore($"further values of '{name}' in one element");
        }
    }

    /// <summary>Returns the labels of a node. Data that disagrees with them becomes a property.</summary>
    public LabelSet TakeLabels()
    {
        LabelSet labels = Chosen() is var (convention, text) ? LabelSet.Of(GraphMlLabels.Read(convention, text)) : LabelSet.Empty;
        KeepOtherData((name, other) => other == GraphMlLabels.ForTinkerPop(labels)
            || GraphMlLabels.Read(name, other).Order(StringComparer.Ordinal).Distinct().SequenceEqual(labels));
        return labels;
    }

    /// <summary>Returns the type of an edge, or null. Data that disagrees with it becomes a property.</summary>
    public string? TakeType()
    {
        string? type = Chosen()?.Text;
        KeepOtherData((_, other) => other == type);
        return string.IsNullOrEmpty(type) ? null : type;
    }

    /// <summary>Returns the properties. The caller takes the labels or the type first.</summary>
    /// <param name="position">The number of bytes of the file that have been read.</param>
    public PropertyMap TakeProperties(long position)
    {
        keys.AddDefaults(_properties, position);
        foreach ((string name, PropertyValue value) in _implicit)
        {
            if (!TryKeep(name, value) && !TryKeep(ImplicitPrefix + name, value))
            {
                ignore($"values of '{name}' in elements whose data has both '{name}' and '{ImplicitPrefix}{name}'");
            }
        }

        return PropertyMap.Of([.. _properties.Select(static property => (property.Key, property.Value))]);
    }

    private static string TextOf(PropertyValue value) => CellValue.Write(CellValue.KindOf(value), value);

    private bool TryKeep(string name, PropertyValue value) =>
        _properties.TryAdd(name, value) || TextOf(_properties[name]) == TextOf(value);

    private (string Convention, string Text)? Chosen()
    {
        string apoc = GraphMlLabels.ApocName(keys.Kind);
        string tinkerPop = GraphMlLabels.TinkerPopName(keys.Kind);
        return !string.IsNullOrEmpty(labelAttribute) ? (apoc, labelAttribute)
            : _labelData.TryGetValue(tinkerPop, out (GraphMlKey Key, string Text) data) ? (tinkerPop, data.Text)
            : _labelData.TryGetValue(apoc, out data) ? (apoc, data.Text)
            : keys.DefaultLabel is { Default: { } text } key ? (keys.ConventionOf(key)!, text)
            : null;
    }

    private void KeepOtherData(Func<string, string, bool> agrees)
    {
        foreach ((string convention, (GraphMlKey key, string text)) in _labelData)
        {
            if (!agrees(convention, text))
            {
                AddProperty(key, text);
            }
        }
    }

    private void AddProperty(GraphMlKey key, string text)
    {
        if (key.Read(text) is not { } value)
        {
            ignore($"empty values of '{key.Name}'");
            return;
        }

        if (_properties.TryGetValue(key.Name, out PropertyValue earlier) && earlier != value)
        {
            ignore($"values of '{key.Name}' that a later value in the same element replaces");
        }

        _properties[key.Name] = value;
        if (_properties.Count > GraphLimits.PropertiesPerElementMax)
        {
            throw new FormatException($"the element exceeds the limit of {GraphLimits.PropertiesPerElementMax} properties");
        }
    }
}
