namespace SimGraph.Rules.Calls;

/// <summary>How long the database of a call would exist if its test ran without the simulator.</summary>
internal enum DatabaseLifetime
{
    /// <summary>It may be one that a developer keeps, such as a server on <c>localhost</c>.</summary>
    Unknown,

    /// <summary>The tests create it: with Testcontainers, or as a temporary file with a generated name.</summary>
    Temporary,

    InMemory,
}
