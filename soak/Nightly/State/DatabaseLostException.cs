using System.Data.Common;

namespace SimGraph.Soak.Nightly.State;

/// <summary>The server cannot be reached, and may come back.</summary>
internal sealed class DatabaseLostException(string message, Exception cause) : DbException(message, cause)
{
    /// <summary>If it has not, the address may be wrong.</summary>
    public bool HasEverAnswered { get; init; }
}
