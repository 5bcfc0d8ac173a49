namespace SimGraph.Rules.Search;

/// <summary>What the calls of a request say about its chance of having a defect. The likeliest comes first.</summary>
internal enum RequestRank
{
    /// <summary>It reads a table and then changes its rows, as a sale does with the stock.</summary>
    ChangesWhatItReads,

    /// <summary>It reads a table and then writes any, as a booking does after it has looked for a free seat.</summary>
    WritesAfterReading,

    Writes,

    /// <summary>It writes the tables that a login reads, and reads no others.</summary>
    Account,

    Query,

    /// <summary>Its code lies wholly in a package, which a team cannot repair.</summary>
    Package,
}
