using System.Buffers;
using System.Net;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Primitives;
using SimGraph.Http;

namespace SimGraph.Server.Http;

/// <summary>Adapts a Kestrel request to <see cref="IHttpExchange"/>.</summary>
internal sealed class KestrelExchange(HttpContext context) : IHttpExchange
{
    private const int ReadBytes = 16 * 1024;
    private const int PartBytes = 64 * 1024;
    private byte[]? _part;

    public string Method => context.Request.Method;

    public string Target { get; } = WithoutHost(context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget);

    public string Client => context.Connection.ClientCertificate?.Subject ?? AddressOf(context.Connection.RemoteIpAddress) ?? "unknown";

    public CancellationToken Aborted => context.RequestAborted;

    public string? Header(string name) => context.Request.Headers.TryGetValue(name, out StringValues values) ? values.ToString() : null;

    public async ValueTask<ReadOnlyMemory<byte>?> ReadBodyAsync(int bytesMax, CancellationToken cancellationToken)
    {
        if (context.Request.ContentLength > bytesMax)
        {
            return null;
        }

        // One more byte, so that the read which finds the end does not make the buffer grow.
        var body = new ArrayBufferWriter<byte>((int)(context.Request.ContentLength ?? ReadBytes) + 1);
        while (await ReadAsync(body.GetMemory(), cancellationToken) is > 0 and int read)
        {
            body.Advance(read);
            if (body.WrittenCount > bytesMax)
            {
                return null;
            }
        }

        return body.WrittenMemory;
    }

    public async ValueTask<ReadOnlyMemory<byte>> ReadBodyPartAsync(long offset, CancellationToken cancellationToken)
    {
        // Most bodies without a length are short.
        int size = offset < ReadBytes ? ReadBytes : PartBytes;
        _part = _part?.Length == size ? _part : new byte[size];
        return _part.AsMemory(0, await ReadAsync(_part, cancellationToken));
    }

    private async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken)
    {
        try
        {
            return await context.Request.Body.ReadAsync(buffer, cancellationToken);
        }
        catch (BadHttpRequestException exception)
        {
            bool isTooSlow = exception.StatusCode == StatusCodes.Status408RequestTimeout;
            throw new RequestBodyException(exception.Message.TrimEnd('.'), isTooSlow, exception);
        }
        catch (IOException exception)
        {
            throw new OperationCanceledException($"the body is incomplete: {exception.Message}", exception);
        }
    }

    public ValueTask BeginAsync(HttpHead head, CancellationToken cancellationToken)
    {
        HttpResponse response = context.Response;
        response.StatusCode = head.Status;
        response.ContentType = head.ContentType;
        response.ContentLength = head.Length;
        foreach ((string name, string value) in head.Headers)
        {
            response.Headers.Append(name, value);
        }

        return ValueTask.CompletedTask;
    }

    public async ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        // Kestrel copies all that it is given before it waits for the client.
        for (int at = 0; at < bytes.Length; at += PartBytes)
        {
            await context.Response.Body.WriteAsync(bytes[at..Math.Min(bytes.Length, at + PartBytes)], cancellationToken);
        }

        await context.Response.Body.FlushAsync(cancellationToken);
    }

    public void Cut() => context.Abort();

    /// <summary>
    /// Clients that treat the node as a proxy send an absolute URL. Kestrel has already put its host into the Host header.
    /// </summary>
    private static string WithoutHost(string target)
    {
        int scheme = target.StartsWith('/') ? -1 : target.IndexOf("://", StringComparison.Ordinal);
        if (scheme < 0)
        {
            return target;
        }

        int end = target.AsSpan(scheme + 3).IndexOfAny('/', '?');
        string rest = end < 0 ? string.Empty : target[(scheme + 3 + end)..];
        return rest.StartsWith('/') ? rest : $"/{rest}";
    }

    /// <summary>A dual-stack socket reports IPv4 addresses in their IPv6-mapped form.</summary>
    private static string? AddressOf(IPAddress? address) =>
        (address is { IsIPv4MappedToIPv6: true } ? address.MapToIPv4() : address)?.ToString();
}
