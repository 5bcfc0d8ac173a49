namespace SimGraph.Storage.Audit;

/// <summary>An event to record in the audit log. The log adds the sequence number, the time and the hash chain.</summary>
public sealed record AuditEvent
{
    public AuditSeverity Severity { get; init; }

    /// <summary>The principal that performed the action; not empty.</summary>
    public required string Actor { get; init; }

    /// <summary>The action, such as <c>node.delete</c>; not empty.</summary>
    public required string Action { get; init; }

    /// <summary>The target of the action; may be empty.</summary>
    public string Resource { get; init; } = string.Empty;

    public AuditOutcome Outcome { get; init; }

    /// <summary>Additional data, by name. Names are compared ordinally and are case-sensitive.</summary>
    public IReadOnlyDictionary<string, string> Details { get; init; } = new Dictionary<string, string>();
}
