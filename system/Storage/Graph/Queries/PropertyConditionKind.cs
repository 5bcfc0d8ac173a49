namespace SimGraph.Storage.Graph;

/// <summary>The kind of comparison in a <see cref="PropertyCondition"/>. Values are part of the wire format.</summary>
public enum PropertyConditionKind : byte
{
    /// <summary>Never valid.</summary>
    None = 0,

    /// <summary>Equality: numbers are compared by value, other kinds bit by bit.</summary>
    Exact = 1,

    /// <summary>The value lies between the bounds and, unless they are numbers, is of their kind.</summary>
    Range = 2,

    /// <summary>The value, text or bytes, begins with the prefix.</summary>
    Prefix = 3,
}
