namespace SimGraph.Storage.Graph;

/// <summary>
/// Identifies the node or edge that an operation applies to: an existing element by its id, or an element that an earlier operation of the
/// same command creates by that operation's ordinal (the id is not known until the command is in the log).
/// </summary>
public readonly record struct ElementReference
{
    // The bits of the id, or the ordinal.
    private readonly ulong _value;
    private readonly bool _created;

    private ElementReference(ulong value, bool created)
    {
        _value = value;
        _created = created;
    }

    /// <summary>Ordinal of the creating operation, or null for a reference by id.</summary>
    public int? CreatedByOperation => _created ? (int)_value : null;

    /// <summary>Valid only for a reference by id.</summary>
    internal ElementId Id => new(_value);

    internal int EncodedBytes => _created ? 3 : 9;

    public static implicit operator ElementReference(ElementId id) => new(id.Value, created: false);

    public static ElementReference FromElementId(ElementId id) => id;

    /// <summary>Refers to the element that operation <paramref name="ordinal"/> (from 0) of the same command creates.</summary>
    public static ElementReference CreatedBy(int ordinal)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(ordinal);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(ordinal, GraphLimits.OperationsPerCommandMax);
        return new((ulong)ordinal, created: true);
    }

    /// <summary>Returns the id, given the index of the command's log entry. Not valid for references to an upsert.</summary>
    public ElementId Resolve(ulong logIndex) => _created ? ElementId.Of(logIndex, (int)_value) : Id;

    /// <summary>Returns the id, given the results of the earlier operations.</summary>
    public ElementId Resolve(ReadOnlySpan<OperationResult> results) => _created ? results[(int)_value].Element : Id;

    public override string ToString() => _created ? $"#{_value}" : Id.ToString();
}
