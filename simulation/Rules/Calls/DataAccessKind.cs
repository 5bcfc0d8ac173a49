namespace SimGraph.Rules.Calls;

/// <summary>The kinds of a <see cref="DataAccess"/>. All but the first write.</summary>
internal enum DataAccessKind
{
    Read,

    /// <summary>Adds a document, or an element of a list or a stream.</summary>
    Append,

    /// <summary>Lets the server add to a number.</summary>
    Increment,

    /// <summary>Stores a value that the client has computed.</summary>
    Replace,

    /// <summary>Any other write, such as a deletion or a new time to live.</summary>
    Other,
}
