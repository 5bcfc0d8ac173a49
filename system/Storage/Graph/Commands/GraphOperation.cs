namespace SimGraph.Storage.Graph;

/// <summary>One step of a <see cref="GraphCommand"/>; immutable. Constructors refuse arguments that the decoder would reject.</summary>
public abstract record GraphOperation
{
    private protected GraphOperation()
    {
    }

    public abstract OperationKind Kind { get; }

    /// <summary>Size of the canonical encoding, excluding the kind.</summary>
    internal abstract int BodyBytes { get; }

    /// <summary>The node that the operation refers to, if any; for a new edge, its source.</summary>
    internal virtual ElementReference? NodeReference => null;

    /// <summary>The target node of a new edge.</summary>
    internal virtual ElementReference? SecondNodeReference => null;

    internal virtual ElementReference? EdgeReference => null;

    internal abstract void WriteBody(ref CanonicalWriter writer);

    private protected static int NameBytes(string name) => sizeof(ushort) + GraphLimits.StrictUtf8.GetByteCount(name);

    private protected static PropertyValue CheckedValue(PropertyValue value) => value.Kind != PropertyKind.None
        ? value
        : throw new ArgumentException("The property has no value; to delete a property, use a remove operation.", nameof(value));
}
