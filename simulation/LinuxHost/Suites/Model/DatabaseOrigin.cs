namespace SimGraph.Hosting.Suites.Model;

/// <summary>The creator of a database on <c>localhost</c> that its first login did not find. A run reports the highest.</summary>
internal enum DatabaseOrigin
{
    /// <summary>There was no such login.</summary>
    None,

    Simulator,

    /// <summary>The tests, after that login had failed.</summary>
    Tests,

    /// <summary>It has not been created.</summary>
    Missing,
}
