namespace SimGraph.Replication.Fanout.Wire;

/// <summary>The outcome of a forwarded command. Values are part of the wire format.</summary>
internal enum ForwardStatus : byte
{
    /// <summary>Never valid on the wire.</summary>
    None = 0,

    /// <summary>Committed and applied; the body is its result.</summary>
    Done = 1,

    /// <summary>No member will ever serve the command; it was not applied.</summary>
    Refused = 2,

    /// <summary>An attempt got no answer, so the command may have been applied. Resend it with the same ticket and bytes.</summary>
    Unknown = 3,
}
