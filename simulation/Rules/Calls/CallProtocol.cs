namespace SimGraph.Rules.Calls;

/// <summary>What faults and rules must know about the receiver of a call. Each server describes itself in its own folder.</summary>
/// <param name="Name">Its name in reports.</param>
/// <param name="Role">What it is to its application.</param>
internal sealed record CallProtocol(string Name, ServerRole Role)
{
    /// <summary>SQLite is a library, so it has no folder among the servers.</summary>
    public static CallProtocol Sqlite { get; } = new("SQLite", ServerRole.Database) { IsSql = true };

    /// <summary>The InMemory provider of EF Core, whose calls are written like SQL.</summary>
    public static CallProtocol InMemory { get; } = new("InMemory", ServerRole.Database) { IsSql = true };

    /// <summary>Whether it has the statements, transactions and rows of SQL.</summary>
    public bool IsSql { get; init; }

    /// <summary>Whether its clients send a request before the previous one is answered.</summary>
    public bool IsPipelined { get; init; }

    /// <summary>How to keep overlapping requests from spoiling its data; null if the advice for SQL fits.</summary>
    public string? ConflictRepair { get; init; }

    /// <summary>For a cache: a command that sets its entries aside, and brings them back if it is sent again.</summary>
    public string? SwapCommand { get; init; }
}
