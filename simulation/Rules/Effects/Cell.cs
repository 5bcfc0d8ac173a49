using SimGraph.Rules.Rows;

namespace SimGraph.Rules.Effects;

/// <summary>A value before and after a change: a column, or a member of a document.</summary>
/// <param name="Name">Such as <c>cart.items[].price</c>. All elements of an array have the same name.</param>
/// <param name="Old">Null if there was no value.</param>
/// <param name="New">Null if there is none now.</param>
internal sealed record Cell(string Name, string? Old, string? New)
{
    /// <summary>The name with the indexes of its arrays.</summary>
    public string Path { get; init; } = Name;

    /// <summary>Null unless the cell is a whole column.</summary>
    public ColumnChange? Column { get; init; }

    /// <summary>What is left out of the comparison, because it is generated.</summary>
    public Mask Mask { get; init; }

    /// <summary>Whether the new value is the current time.</summary>
    public bool IsTimestamp { get; init; }

    /// <summary>See <see cref="Deadlines.Describe"/>.</summary>
    public string? Deadline { get; init; }

    /// <summary>The new value as it is compared.</summary>
    public string? Compared => Deadline ?? Masks.Apply(Mask, New);

    /// <summary>Whether it belongs to an element of an array.</summary>
    public bool IsInList => Name != Path;

    /// <summary>Whether its number names a row, and so is no amount.</summary>
    public bool IsKey => Column is { IsKey: true };
}
