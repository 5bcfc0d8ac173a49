using System.Buffers;
using SimGraph.Runtime;

namespace SimGraph.Storage.Graph;

/// <summary>
/// A node or an edge that a command touches. The content of a stored element can be unloaded and loaded again at any time; its flags and
/// the command's changes stay in memory.
/// </summary>
internal abstract class PendingElement(ElementId id, bool isStored)
{
    private byte[]? _storedValue;

    // While a changed element is unloaded: its new properties. The limit on rewritten bytes bounds their sum.
    private byte[]? _savedProperties;

    public ElementId Id { get; } = id;

    /// <summary>True if the element is in the tree.</summary>
    public bool IsStored { get; } = isStored;

    public bool Exists { get; private set; } = isStored;

    /// <summary>True if the command created, changed or deleted the element.</summary>
    public bool IsChanged { get; private set; }

    /// <summary>True if the content is in memory, as that of a new element always is.</summary>
    public bool IsLoaded => !IsStored || _storedValue is not null;

    /// <summary>The size of the stored value while it is in memory; otherwise 0.</summary>
    public int LoadedBytes => _storedValue?.Length ?? 0;

    public abstract KeySpace Space { get; }

    /// <summary>The value in the tree. Valid only while the element is loaded.</summary>
    public ReadOnlySpan<byte> StoredValue
    {
        get
        {
            Invariant.Check(_storedValue is not null, "an element is loaded before its content is used");
            return _storedValue;
        }
    }

    /// <summary>The current properties. Valid only while the element exists and is loaded.</summary>
    public abstract PropertyMap Properties(NameTable names);

    /// <summary>Copies the value, which would otherwise keep its whole block or memtable alive.</summary>
    public void Load(ReadOnlySpan<byte> storedValue) => _storedValue = storedValue.ToArray();

    public void Unload(NameTable names)
    {
        if (IsChanged && Exists)
        {
            PropertyMap properties = Properties(names);
            var encoded = new ArrayBufferWriter<byte>();
            CanonicalWriter writer = new(encoded);
            writer.WriteProperties(properties);
            writer.Complete();
            _savedProperties = encoded.WrittenSpan.ToArray();
        }

        ForgetContent();
        _storedValue = null;
    }

    public void Delete()
    {
        Exists = false;
        IsChanged = true;
    }

    protected void MarkWritten()
    {
        Exists = true;
        IsChanged = true;
    }

    /// <summary>The properties that the element had when it was unloaded; null if they are the stored ones.</summary>
    protected PropertyMap? ReadSavedProperties(NameTable names) =>
        _savedProperties is null ? null : new CanonicalReader(_savedProperties, names).ReadProperties();

    /// <summary>Drops the decoded content, and keeps whatever else the command has changed besides the properties.</summary>
    protected abstract void ForgetContent();
}
