using System.Diagnostics.CodeAnalysis;

namespace SimGraph.Transfer.Cells;

/// <summary>The format of the cells in a column.</summary>
[SuppressMessage("Naming", "CA1720", Justification = "The names of types are the point.")]
internal enum CellKind
{
    Text,

    Integer,

    Number,

    /// <summary><c>true</c> or <c>false</c>.</summary>
    Boolean,

    /// <summary>Times with a zone, as in RFC 3339.</summary>
    Time,

    /// <summary>Values as in docs/database/http.md.</summary>
    Json,

    /// <summary>Strings separated by <c>;</c>.</summary>
    Texts,

    /// <summary>Integers separated by <c>;</c>.</summary>
    Integers,

    /// <summary>Decimal numbers separated by <c>;</c>.</summary>
    Numbers,

    /// <summary><c>true</c> and <c>false</c> values separated by <c>;</c>.</summary>
    Booleans,
}
