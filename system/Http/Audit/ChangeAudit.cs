// Each write request gets one audit line with its actor and outcome, made durable before the response begins. Every outcome reported to a
// client is therefore in the log. Requests that got no response are logged with an unknown outcome, unless the node crashed first.
//
// Fault model: after a disk failure the log accepts no more lines. The change that hit the failure may have been applied, and its client
// gets an unknown outcome. All further changes are refused. The process does not end, because after each automatic restart on a disk
// that still fails, it would apply more changes without a line.

using Microsoft.Extensions.Logging;
using SimGraph.Runtime.Concurrency;
using SimGraph.Storage.Audit;

namespace SimGraph.Http.Audit;

/// <summary>The HTTP service's wrapper around the audit log. Thread-safe.</summary>
internal sealed class ChangeAudit(AuditLog log, ILogger logger)
{
    private volatile AuditException? _failure;

    /// <summary>True once the log's disk has failed; changes are then refused.</summary>
    public bool HasFailed => _failure is not null;

    /// <summary>Refuses a change if it could not be audited.</summary>
    /// <exception cref="HttpProblemException">The log has failed.</exception>
    public void ThrowIfFailed()
    {
        if (HasFailed)
        {
            throw new HttpProblemException(
                503, "audit-failed",
                "this node's audit log has failed, so it refuses changes until it is restarted: ask another one");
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
        }
        catch (AuditException exception)
        {
            if (Interlocked.Exchange(ref _failure, exception) is null)
            {
                HttpLog.AuditFailed(logger, exception);
            }

            throw;
        }
    }
}
