// Each write request gets one audit line with its actor and outcome, made durable before the response begins. Every outcome reported to a
// client is therefore in the log. Requests that got no response are logged with an unknown outcome, unless the node crashed first.
//
// Fault model: a change that hits a disk failure may have been applied, and its client gets an unknown outcome. The log keeps its line, and
// writes it when the disk works again. Until then all further changes are refused. The process does not end, because it would lose the
// lines that it keeps.

using Microsoft.Extensions.Logging;
using SimGraph.Runtime.Concurrency;
using SimGraph.Storage.Audit;

namespace SimGraph.Http.Audit;

/// <summary>The HTTP service's wrapper around the audit log. Thread-safe.</summary>
internal sealed class ChangeAudit(AuditLog log, ILogger logger)
{
    private int _isFailureLogged;

    /// <summary>True from a failure of the log's disk until the log has recovered; changes are refused meanwhile.</summary>
    public bool HasFailed => log.Failure is not null;

    /// <summary>Refuses a change if it could not be audited.</summary>
    /// <exception cref="HttpProblemException">The log has failed.</exception>
    public void ThrowIfFailed()
    {
        if (HasFailed)
        {
            throw new HttpProblemException(
                503, "audit-failed",
                "this node's audit log has failed, so it refuses changes until its disk works again: ask another one");
        }
    }

    /// <summary>Appends a line, which is durable when the task completes.</summary>
    /// <exception cref="AuditException">The disk failed.</exception>
    /// <exception cref="AuditClosedException">The log is stopped.</exception>
    public async Task AppendAsync(AuditEvent change)
    {
        try
        {
            // Not cancellable, because the change has already been made.
            await log.AppendAsync(change, Uninterrupted.Token);
            Volatile.Write(ref _isFailureLogged, 0);
        }
        catch (AuditException exception)
        {
            if (Interlocked.Exchange(ref _isFailureLogged, 1) == 0)
            {
                HttpLog.AuditFailed(logger, exception);
            }

            throw;
        }
    }
}
