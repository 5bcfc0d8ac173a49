// Every request failure is reported through this type, which defines the response and whether the client may retry. For a write, the code
// also indicates whether it was applied: only `outcome-unknown` leaves that open.

using System.Collections.Immutable;
using System.Text.Json;
using SimGraph.Query;
using SimGraph.Replication.Client;
using SimGraph.Runtime.Disk;
using SimGraph.Storage.Budgets;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;

namespace SimGraph.Http;

/// <summary>Fails a request with a problem details response (RFC 9457).</summary>
/// <param name="status">The HTTP status code.</param>
/// <param name="code">A stable, machine-readable error code.</param>
/// <param name="detail">A human-readable description of the error and its remedy.</param>
internal sealed class HttpProblemException(int status, string code, string detail) : Exception(Shortened(detail))
{
    private const int DetailLengthMax = 2000;

    public int Status { get; } = status;

    public string Code { get; } = code;

    /// <summary>The zero-based index of the refused operation within its command.</summary>
    public int? Operation { get; init; }

    /// <summary>For a 405 response: the methods that the path allows.</summary>
    public string? Allow { get; init; }

    /// <summary>The credentials that the request needs (RFC 9110, 11.6.1), if they are missing or insufficient.</summary>
    public string? Challenge { get; init; }

    /// <summary>True if a retry of the same request may succeed.</summary>
    public bool IsRetryable => Status == 503;

    public ImmutableArray<KeyValuePair<string, string>> Headers =>
        IsRetryable ? [new("Retry-After", "1")]
        : Allow is { } allow ? [new("Allow", allow)]
        : Challenge is { } challenge ? [new("WWW-Authenticate", challenge)]
        : [];

    /// <summary>Writes the problem as members of an open JSON object.</summary>
    public void Write(Utf8JsonWriter writer)
    {
        writer.WriteNumber("status", Status);
        writer.WriteString("code", Code);
        writer.WriteString("detail", Message);
        if (Operation is { } operation)
        {
            writer.WriteNumber("operation", operation);
        }
    }

    public static HttpProblemException BadRequest(string detail) => new(400, "bad-request", detail);

    public static HttpProblemException Stopping() => new(503, "stopping", "this node is stopping: ask another one");

    /// <summary>Maps the error of a refused command or query to a problem.</summary>
    public static HttpProblemException Of(GraphError error, int? operation = null)
    {
        (int status, string code, string detail) = error switch
        {
            GraphError.NoSuchNode => (404, "no-such-node", "there is no such node"),
            GraphError.NoSuchEdge => (404, "no-such-edge", "there is no such edge"),
            GraphError.WrongType => (422, "wrong-type", "the property has the wrong type for the operation"),
            GraphError.Conflict => (409, "conflict", "the property does not have the expected value"),
            GraphError.Overflow => (422, "overflow", "the sum does not fit into 64 bits"),
            GraphError.TooLarge => (422, "too-large", $"an element would exceed a limit, or the command changes more than "
                + $"{GraphLimits.SideEffectsPerCommandMax} further elements, or elements with more than "
                + $"{GraphLimits.RewrittenBytesPerCommandMax >> 20} MiB: split it, and send delete-node and define-index as commands of "
                + "their own, which take any number"),
            GraphError.NoSuchIndex =>
                (422, "no-such-index", "there is no finished index on that property: create one with the define-index operation"),
            GraphError.IndexExists => (409, "index-exists", "there is an index on that property already"),
            GraphError.NotUnique => (409, "not-unique", "several nodes have that key value: add a label, or remove the duplicates"),
            _ => (400, "malformed", "the cluster does not understand the request"),
        };
        return new HttpProblemException(
            status, code,
            operation is { } at ? $"operation {at}: {detail}; no part of the command was applied" : detail) { Operation = operation };
    }

    /// <summary>Maps an exception that can occur in normal operation to a problem; returns null for any other exception.</summary>
    public static HttpProblemException? From(Exception exception) => exception switch
    {
        HttpProblemException problem => problem,
        OutcomeUnknownException =>
            new HttpProblemException(504, "outcome-unknown", $"{exception.Message}; read before you write it again"),
        RequestRefusedException => new HttpProblemException(422, "refused", exception.Message),
        TimeoutException => new HttpProblemException(503, "no-leader", $"{exception.Message}; nothing was applied"),
        NodeNotFoundException => new HttpProblemException(404, "no-such-node", exception.Message),
        InvalidSumException => new HttpProblemException(422, "wrong-type", exception.Message),
        InvalidWeightException => new HttpProblemException(422, "invalid-weight", exception.Message),
        QueryLimitException => new HttpProblemException(422, "query-limit", exception.Message),
        MemoryRefusedException { IsTemporary: true } =>
            new HttpProblemException(503, "busy", "other requests are using this node's memory: try again, or ask another node"),
        MemoryRefusedException => new HttpProblemException(
            422, "memory-limit", $"the request is too large for this node, because {exception.Message}: split it, or enlarge the heap"),
        ObjectDisposedException or PoolClosedException or LsmClosedException => Stopping(),
        LsmSnapshotGoneException =>
            new HttpProblemException(503, "state-replaced", "this lagging node installed a snapshot during the request: try again"),
        LsmException or DiskException =>
            new HttpProblemException(503, "disk-failed", $"this node cannot read its state: {exception.Message}; ask another one"),
        _ => null,
    };

    /// <summary>A detail may quote a name of any length from the request.</summary>
    private static string Shortened(string detail) =>
        detail.Length <= DetailLengthMax ? detail : $"{detail[..(DetailLengthMax / 2)]}...{detail[^(DetailLengthMax / 2)..]}";
}
