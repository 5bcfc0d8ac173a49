// The audit line is written between the change and its response. Before the change, its outcome is unknown. After the response, a power
// loss could take the line of a change that the client knows of.

using System.Globalization;
using System.Text;
using SimGraph.Storage.Audit;

namespace SimGraph.Http.Audit;

/// <summary>Wraps a write request: captures its body and appends an audit entry before the response begins.</summary>
/// <param name="exchange">The underlying exchange.</param>
/// <param name="audit">Receives the audit entry.</param>
/// <param name="owner">The owner of the request's token; null if there is no token.</param>
internal sealed class AuditedExchange(IHttpExchange exchange, ChangeAudit audit, string? owner) : IHttpExchange
{
    // The recorded sizes of the body, the target and each name. Together they fit into a line, even if JSON takes six bytes for each byte.
    private const int BodyBytesMax = 4096;
    private const int TargetBytesMax = 4096;
    private const int NameBytesMax = 768;

    private bool _isAdmitted;
    private long _bodyBytes;

    private ReadOnlyMemory<byte> _body;
    private bool _isWritten;

    public string Method => exchange.Method;

    public string Target => exchange.Target;

    public string Client => exchange.Client;

    public CancellationToken Aborted => exchange.Aborted;

    /// <inheritdoc cref="ChangeAudit.ThrowIfFailed"/>
    public void ThrowIfFailed()
    {
        audit.ThrowIfFailed();
        _isAdmitted = true;
    }

    public string? Header(string name) => exchange.Header(name);

    public async ValueTask<ReadOnlyMemory<byte>> ReadBodyPartAsync(long offset, CancellationToken cancellationToken)
    {
        ReadOnlyMemory<byte> part = await exchange.ReadBodyPartAsync(offset, cancellationToken);
        if (_body.Length < BodyBytesMax)
        {
            _body = (byte[])[.. _body.Span, .. part.Span[..Math.Min(part.Length, BodyBytesMax - _body.Length)]];
        }

        _bodyBytes += part.Length;
        return part;
    }

    public async ValueTask<ReadOnlyMemory<byte>?> ReadBodyAsync(int bytesMax, CancellationToken cancellationToken)
    {
        ReadOnlyMemory<byte>? body = await exchange.ReadBodyAsync(bytesMax, cancellationToken);
        _body = body ?? default;
        _bodyBytes = _body.Length;
        return body;
    }

    public async ValueTask BeginAsync(HttpHead head, CancellationToken cancellationToken)
    {
        try
        {
            await RecordAsync(head.Status);
        }
        catch (Exception exception) when (head.Status >= 400 && IsFailure(exception))
        {
            // The error response is accurate even without an audit entry.
        }

        await exchange.BeginAsync(head, cancellationToken);
    }

    public ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken) =>
        exchange.WriteAsync(bytes, cancellationToken);

    public void Cut() => exchange.Cut();

    /// <summary>
    /// Called when the request has ended. If no response was sent, records the request without a status, which means that its outcome is
    /// unknown.
    /// </summary>
    public async Task EndAsync()
    {
        try
        {
            await RecordAsync(null);
        }
        catch (Exception exception) when (IsFailure(exception))
        {
            // There is no client left to notify; ChangeAudit reports its own failure.
        }
    }

    private static bool IsFailure(Exception exception) => exception is AuditException or AuditClosedException;

    private async ValueTask RecordAsync(int? status)
    {
        if (_isWritten)
        {
            return;
        }

        // Set even if the append fails, so that the resulting error response is not audited.
        _isWritten = true;
        if (!_isAdmitted && audit.HasFailed)
        {
            // This request has changed nothing. A failed log has limited memory, which it needs for those that may have.
            return;
        }

        var details = new Dictionary<string, string>();
        if (status is { } answered)
        {
            details.Add("status", answered.ToString(CultureInfo.InvariantCulture));
        }

        if (owner is not null)
        {
            details.Add("client", Shorten(exchange.Client, NameBytesMax));
        }

        if (!_body.IsEmpty)
        {
            details.Add("request", Encoding.UTF8.GetString(_body.Span[..Math.Min(_body.Length, BodyBytesMax)]));
            if (_bodyBytes > BodyBytesMax)
            {
                details.Add("request-bytes", _bodyBytes.ToString(CultureInfo.InvariantCulture));
            }
        }

        if (Encoding.UTF8.GetByteCount(exchange.Target) is > TargetBytesMax and int targetBytes)
        {
            details.Add("resource-bytes", targetBytes.ToString(CultureInfo.InvariantCulture));
        }

        await audit.AppendAsync(new AuditEvent
        {
            Actor = Shorten(owner ?? exchange.Client, NameBytesMax),
            Action = $"http.{Shorten(exchange.Method, NameBytesMax).ToLowerInvariant()}",
            Resource = Shorten(exchange.Target, TargetBytesMax),
            Outcome = status switch { 401 or 403 => AuditOutcome.Denied, < 400 => AuditOutcome.Success, _ => AuditOutcome.Failure },
            Details = details,
        });
    }

    private static string Shorten(string text, int bytesMax)
    {
        byte[] bytes = Encoding.UTF8.GetBytes(text);
        return Encoding.UTF8.GetString(bytes, 0, Math.Min(bytes.Length, bytesMax));
    }
}
