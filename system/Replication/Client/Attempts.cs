using SimGraph.Replication.Wire;

namespace SimGraph.Replication.Client;

/// <summary>The retry state of one operation.</summary>
internal sealed class Attempts(TimeSpan startedAt)
{
    private string? _refusal;

    /// <summary>When the operation began, on the monotonic clock.</summary>
    public TimeSpan StartedAt => startedAt;

    /// <summary>Whether the answer must have an index, also if an older node gives it.</summary>
    public bool NeedsIndex { get; init; }

    /// <summary>Whether a node without a cluster may answer.</summary>
    public bool Founds { get; init; }

    /// <summary>Number of consecutive failed attempts.</summary>
    public int Failed { get; set; }

    /// <summary>Leader hints followed without a pause since the last pause.</summary>
    public int HintsFollowed { get; set; }

    /// <summary>Number of consecutive members that refused the handshake permanently.</summary>
    public int Refusals { get; set; }

    /// <summary>True once an attempt may have reached the log and its outcome is unknown.</summary>
    public bool MayBeApplied { get; set; }

    /// <summary>True if a node has rejected the request as invalid, as it does with a format that it does not know.</summary>
    public bool WasInvalid { get; set; }

    /// <summary>The latest answer of a busy node. It often explains a timeout better than the last, shortened attempt does.</summary>
    public string? LastBusy { get; set; }

    /// <summary>The latest failure; null until an attempt has failed.</summary>
    public string? LastFailure { get; set; }

    /// <summary>
    /// Records a connection failure. An earlier handshake refusal stays in the message even if another member is unreachable later, because
    /// the refusal is something that the user can fix.
    /// </summary>
    public void Note(Exception failure)
    {
        if (failure is HandshakeRefusedException { IsFinal: true })
        {
            _refusal = failure.Message;
            LastFailure = failure.Message;
        }
        else
        {
            LastFailure = _refusal is null ? failure.Message : $"{failure.Message}; {_refusal}";
        }
    }
}
