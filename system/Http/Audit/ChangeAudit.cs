// The audit log is written ahead: a change is submitted only after its line with the outcome "begun" is durable. So no crash and no failure
// of a disk can leave an applied change without a line. A second line has the outcome. Nothing waits for that one, because a further flush
// would slow every write.
//
// Fault model: while the log's disk fails, all changes are refused. The log keeps the lines that it has accepted, and writes them when the
// disk works again.

using System.Globalization;
using System.Text;
using Microsoft.Extensions.Logging;
using SimGraph.Runtime.Concurrency;
using SimGraph.Storage.Audit;

namespace SimGraph.Http.Audit;

/// <summary>Records changes in the audit log. Thread-safe.</summary>
internal sealed class ChangeAudit(AuditLog log, ILogger logger)
{
    // The recorded sizes of a request, its target and each name. Together they fit into a line, even if JSON takes six bytes for each byte.
    public const int RequestBytesMax = 4096;
    public const int TargetBytesMax = 4096;
    public const int NameBytesMax = 768;

    public const string FailedText = "this node's audit log has failed, so it refuses changes until its disk works again";

    private int _isFailureLogged;

    /// <summary>True from a failure of the log's disk until the log has recovered; changes are refused meanwhile.</summary>
    public bool HasFailed => log.Failure is not null;

    public static string Shorten(string text, int bytesMax) =>
        Encoding.UTF8.GetByteCount(text) <= bytesMax ? text : Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(text), 0, bytesMax);

    /// <summary>Makes a line durable, and returns its sequence number. Returns null if the log has failed or is stopped.</summary>
    public async Task<ulong?> TryAppendAsync(AuditEvent change)
    {
        // A failed log keeps what it is given in limited memory.
        if (HasFailed)
        {
            return null;
        }

        try
        {
            AuditPosition position = await log.AppendAsync(change, Uninterrupted.Token);
            Volatile.Write(ref _isFailureLogged, 0);
            return position.Sequence;
        }
        catch (Exception exception) when (exception is AuditException or AuditClosedException)
        {
            if (exception is AuditException && Interlocked.Exchange(ref _isFailureLogged, 1) == 0)
            {
                HttpLog.AuditFailed(logger, exception);
            }

            return null;
        }
    }

    /// <summary>Adds the outcome of a change, without waiting for the disk.</summary>
    /// <param name="change">The line that has begun the change.</param>
    /// <param name="begun">The sequence number of that line.</param>
    /// <param name="outcome">How the change has ended.</param>
    /// <param name="status">The response; null if there was none.</param>
    public void End(AuditEvent change, ulong begun, AuditOutcome outcome, string? status)
    {
        var details = new Dictionary<string, string>(change.Details) { ["begun"] = begun.ToString(CultureInfo.InvariantCulture) };
        if (status is not null)
        {
            details.Add("status", status);
        }

        log.AppendDeferred(change with { Outcome = outcome, Details = details });
    }
}
