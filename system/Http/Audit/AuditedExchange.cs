using System.Globalization;
using System.Text;
using SimGraph.Storage.Audit;

namespace SimGraph.Http.Audit;

/// <summary>Wraps a write request: captures its body, and records the change and its outcome.</summary>
/// <param name="exchange">The underlying exchange.</param>
/// <param name="audit">Receives the lines.</param>
/// <param name="owner">The owner of the request's token; null if there is no token.</param>
internal sealed class AuditedExchange(IHttpExchange exchange, ChangeAudit audit, string? owner) : IHttpExchange
{
    private const int BodyBytesMax = ChangeAudit.RequestBytesMax;

    private long _bodyBytes;
    private ReadOnlyMemory<byte> _body;
    private (AuditEvent Line, ulong Sequence)? _begun;
    private bool _isEnded;

    public string Method => exchange.Method;

    public string Target => exchange.Target;

    public string Client => exchange.Client;

    public CancellationToken Aborted => exchange.Aborted;

    /// <summary>Refuses a change that could not be recorded, before its body is read.</summary>
    /// <exception cref="HttpProblemException">The log has failed.</exception>
    public void ThrowIfFailed()
    {
        if (audit.HasFailed)
        {
            throw NewFailure();
        }
    }

    /// <summary>Makes the request's line durable. Call it after the body is read, and before anything is changed.</summary>
    /// <exception cref="HttpProblemException">The log has failed.</exception>
    public async Task BeginChangeAsync()
    {
        AuditEvent line = Describe(AuditOutcome.Begun, status: null);
        _begun = (line, await audit.TryAppendAsync(line) ?? throw NewFailure());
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
        await RecordAsync(head.Status);
        await exchange.BeginAsync(head, cancellationToken);
    }

    public ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken) =>
        exchange.WriteAsync(bytes, cancellationToken);

    public void Cut() => exchange.Cut();

    /// <summary>
    /// Called when the request has ended. If no response was sent, records the request without a status, which means that its outcome is
    /// unknown.
    /// </summary>
    public ValueTask EndAsync() => RecordAsync(null);

    private static HttpProblemException NewFailure() => new(503, "audit-failed", $"{ChangeAudit.FailedText}: ask another one");

    private async ValueTask RecordAsync(int? status)
    {
        if (_isEnded)
        {
            return;
        }

        _isEnded = true;
        AuditOutcome outcome = status is 401 or 403 ? AuditOutcome.Denied : status < 400 ? AuditOutcome.Success : AuditOutcome.Failure;
        string? answered = status?.ToString(CultureInfo.InvariantCulture);
        if (_begun is var (line, sequence))
        {
            audit.End(line, sequence, outcome, answered);
        }
        else
        {
            // The request has changed nothing, so its response is accurate even if the log cannot take this line.
            await audit.TryAppendAsync(Describe(outcome, answered));
        }
    }

    private AuditEvent Describe(AuditOutcome outcome, string? status)
    {
        var details = new Dictionary<string, string>();
        if (status is not null)
        {
            details.Add("status", status);
        }

        if (owner is not null)
        {
            details.Add("client", ChangeAudit.Shorten(exchange.Client, ChangeAudit.NameBytesMax));
        }

        if (!_body.IsEmpty)
        {
            details.Add("request", Encoding.UTF8.GetString(_body.Span[..Math.Min(_body.Length, BodyBytesMax)]));
            if (_bodyBytes > BodyBytesMax)
            {
                details.Add("request-bytes", _bodyBytes.ToString(CultureInfo.InvariantCulture));
            }
        }

        if (Encoding.UTF8.GetByteCount(exchange.Target) is > ChangeAudit.TargetBytesMax and int targetBytes)
        {
            details.Add("resource-bytes", targetBytes.ToString(CultureInfo.InvariantCulture));
        }

        return new AuditEvent
        {
            Actor = ChangeAudit.Shorten(owner ?? exchange.Client, ChangeAudit.NameBytesMax),
            Action = $"http.{ChangeAudit.Shorten(exchange.Method, ChangeAudit.NameBytesMax).ToLowerInvariant()}",
            Resource = ChangeAudit.Shorten(exchange.Target, ChangeAudit.TargetBytesMax),
            Outcome = outcome,
            Details = details,
        };
    }
}
