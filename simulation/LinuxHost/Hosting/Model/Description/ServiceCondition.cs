namespace SimGraph.Hosting;

/// <summary>A state of a service that another service can wait for.</summary>
public enum ServiceCondition
{
    /// <summary>Its process has started.</summary>
    Started,

    /// <summary>Its health check has succeeded.</summary>
    Healthy,

    /// <summary>It has ended with the exit code 0.</summary>
    Completed,
}
