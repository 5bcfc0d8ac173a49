namespace SimGraph.Hosting.Suites.Driver.Scenarios;

/// <summary>What a test finds on a port of <c>localhost</c>.</summary>
internal enum PortSetup
{
    Closed,

    /// <summary>A server that creates a database at the first login to it.</summary>
    WithDatabases,

    /// <summary>A server that leaves that to the tests.</summary>
    WithoutDatabases,
}
