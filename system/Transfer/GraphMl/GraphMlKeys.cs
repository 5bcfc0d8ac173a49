using SimGraph.Storage.Graph;
using SimGraph.Transfer.Cells;

namespace SimGraph.Transfer.GraphMl;

/// <summary>The keys of a file that apply to nodes or to edges. One id can have a declaration for each kind of element.</summary>
/// <param name="kind">The kind of elements that is being read.</param>
/// <param name="isExport">Whether SimGraph wrote the file.</param>
/// <param name="ignore">Counts a part of the file that is not imported.</param>
internal sealed class GraphMlKeys(ElementKind kind, bool isExport, Action<string> ignore)
{
    /// <summary>The maximum number of keys in one file.</summary>
    public const int CountMax = 100_000;

    /// <summary>The maximum total length of the ids, names and defaults of all keys.</summary>
    public const int LengthMax = 16 * 1024 * 1024;

    /// <summary>Bytes that defaults may add to the elements of any file. Without a limit, a small file could describe gigabytes.</summary>
    public const int DefaultBytesMax = 8 * 1024 * 1024;

    /// <summary>Further bytes that defaults may add for each byte of the file.</summary>
    public const int DefaultBytesPerByte = 16;

    private readonly string _target = kind == ElementKind.Node ? "node" : "edge";
    private readonly Dictionary<(string Target, string Id), GraphMlKey> _declared = [];
    private readonly Dictionary<string, GraphMlKey> _firstWithId = [];
    private readonly OrderedDictionary<string, PropertyValue> _defaults = [];
    private int _count;
    private long _length;
    private long _defaultBytes;
    private bool _hasElements;

    public ElementKind Kind => kind;

    /// <summary>The memory of the keys, with their defaults as text and as values.</summary>
    public long Bytes => (256L * _count) + (3 * _length);

    /// <summary>The key whose default holds the labels or the type of elements that have none.</summary>
    public GraphMlKey? DefaultLabel { get; private set; }

    /// <summary>Adds a declaration.</summary>
    /// <param name="target">The value of its attribute <c>for</c>.</param>
    /// <param name="key">The key.</param>
    /// <exception cref="FormatException">It contradicts an earlier part of the file, or exceeds a limit.</exception>
    public void Declare(string target, GraphMlKey key)
    {
        Count(key);
        if (!_declared.TryAdd((target, key.Id), key) && _declared[(target, key.Id)] != key)
        {
            throw new FormatException($"the key '{key.Id}' has two different declarations for '{target}'");
        }

        bool isNew = _firstWithId.TryAdd(key.Id, key);
        if (target != _target && target != "all")
        {
            return;
        }

        if (_hasElements && (!isNew || key.Default is not null))
        {
            throw new FormatException($"the key '{key.Id}' is declared after the {_target}s that it applies to: move it before the graph");
        }

        if (key.Default is not null)
        {
            AddDefault(key, key.Default);
        }
    }

    /// <summary>Returns the key with an id. An undeclared key, as in older APOC exports, holds strings and is named after its id.</summary>
    public GraphMlKey Find(string id)
    {
        if (_declared.TryGetValue((_target, id), out GraphMlKey? key) || _declared.TryGetValue(("all", id), out key)
            || _firstWithId.TryGetValue(id, out key))
        {
            return key;
        }

        key = new GraphMlKey(id, id, CellKind.Text);
        Count(key);
        _firstWithId.Add(id, key);
        return key;
    }

    /// <summary>Returns the name of the convention in which a key holds labels or types, or null if it holds a property.</summary>
    public string? ConventionOf(GraphMlKey key)
    {
        // In an export, a property may have any name, and its key has an id such as d0.
        string tinkerPop = GraphMlLabels.TinkerPopName(kind);
        string name = isExport || key.Id == tinkerPop ? key.Id : key.Name;
        return key.Kind != CellKind.Json && (name == tinkerPop || name == GraphMlLabels.ApocName(kind)) ? name : null;
    }

    /// <summary>Adds the defaults for the properties that an element lacks.</summary>
    /// <param name="properties">The properties of the element.</param>
    /// <param name="position">The number of bytes of the file that have been read.</param>
    /// <exception cref="FormatException">Defaults have added too much.</exception>
    public void AddDefaults(IDictionary<string, PropertyValue> properties, long position)
    {
        _hasElements = true;
        _defaultBytes += DefaultLabel?.Default?.Length ?? 0;
        foreach ((string name, PropertyValue value) in _defaults)
        {
            _defaultBytes += properties.TryAdd(name, value) ? sizeof(ushort) + name.Length + value.EncodedBytes : 0;
        }

        if (_defaultBytes > DefaultBytesMax + (DefaultBytesPerByte * position))
        {
            throw new FormatException(
                $"the defaults of keys exceed their limit: they add more than {DefaultBytesMax} bytes plus {DefaultBytesPerByte} "
                    + $"times the size of the file to the {_target}s. Remove defaults, or write the values as data");
        }
    }

    private void AddDefault(GraphMlKey key, string text)
    {
        if (ConventionOf(key) is not null)
        {
            if (DefaultLabel is { } earlier && earlier.Default != text)
            {
                ignore($"defaults of '{earlier.Name}' that a later key replaces");
            }

            DefaultLabel = key;
        }
        else if (key.Read(text) is { } value)
        {
            if (_defaults.TryGetValue(key.Name, out PropertyValue earlier) && earlier != value)
            {
                ignore($"defaults of '{key.Name}' that a later key replaces");
            }

            _defaults[key.Name] = value;
        }
    }

    private void Count(GraphMlKey key)
    {
        // Bounded because the name is processed again for every value of the key.
        if (key.Name.Length > GraphLimits.NameBytesMax)
        {
            throw new FormatException($"the name of a key exceeds the limit of {GraphLimits.NameBytesMax} bytes");
        }

        _length += key.Id.Length + key.Name.Length + (key.Default?.Length ?? 0);
        if (++_count > CountMax || _length > LengthMax)
        {
            throw new FormatException($"the file exceeds the limit of {CountMax} keys, with {LengthMax} characters in all");
        }
    }
}
