namespace SimGraph.Http.Access;

/// <summary>The permissions that a client has or a request requires. Each role includes the preceding ones.</summary>
public enum AccessRole
{
    /// <summary>Only requests that need no token: health checks and the list of routes.</summary>
    None,

    /// <summary>Read the graph.</summary>
    Read,

    /// <summary>Change the graph.</summary>
    Write,

    /// <summary>Inspect the node: its status, metrics, tasks and audit log.</summary>
    Operate,
}
