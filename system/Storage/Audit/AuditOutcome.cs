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

    /// <summary>Written as <c>begun</c>: the action is about to be made. Unless a later event has its outcome, that is unknown.</summary>
    Begun = 3,
}
