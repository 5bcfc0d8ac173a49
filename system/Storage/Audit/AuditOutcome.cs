namespace SimGraph.Storage.Audit;

/// <summary>How the audited action ended.</summary>
public enum AuditOutcome
{
    /// <summary>Written as <c>success</c>.</summary>
    Success = 0,

    /// <summary>Written as <c>failure</c>.</summary>
    Failure = 1,

    /// <summary>Written as <c>denied</c>: the actor lacked permission.</summary>
    Denied = 2,
}
