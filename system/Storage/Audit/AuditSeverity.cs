namespace SimGraph.Storage.Audit;

/// <summary>The importance of an event, in ascending order.</summary>
public enum AuditSeverity
{
    /// <summary>Written as <c>info</c>.</summary>
    Info = 0,

    /// <summary>Written as <c>warning</c>.</summary>
    Warning = 1,

    /// <summary>Written as <c>critical</c>.</summary>
    Critical = 2,
}
