namespace SimGraph.Rules.Calls;

/// <summary>What a server is to its application.</summary>
internal enum ServerRole
{
    Database,
    Cache,
    Broker,

    /// <summary>Another application, whose data the simulator cannot see.</summary>
    Service,
}
