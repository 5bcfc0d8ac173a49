using System.Net;
using System.Net.Http.Json;
using System.Net.Sockets;
using System.Text;
using Microsoft.Extensions.Http;
using SimGraph.Hosting.Contracts;

namespace SimGraph.TestRunner.Web;

/// <summary>Takes the place of the network for each client of <c>IHttpClientFactory</c> whose primary handler is a stub.</summary>
/// <param name="begin">Receives the host of each request, and its bytes in HTTP/1.1. A request of a later version has none.</param>
internal sealed class StubbedClients(Func<string, byte[]?, StubCall> begin) : IHttpMessageHandlerBuilderFilter
{
    public Action<HttpMessageHandlerBuilder> Configure(Action<HttpMessageHandlerBuilder> next) => builder =>
    {
        next(builder);
        if (!UsesNetwork(builder.PrimaryHandler))
        {
            builder.AdditionalHandlers.Add(new FaultyHandler(begin));
        }
    };

    private static bool UsesNetwork(HttpMessageHandler? handler) =>
        handler is SocketsHttpHandler or HttpClientHandler || (handler is DelegatingHandler outer && UsesNetwork(outer.InnerHandler));

    private sealed class FaultyHandler(Func<string, byte[]?, StubCall> begin) : DelegatingHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            CallAsync(request, () => base.SendAsync(request, cancellationToken), cancellationToken);

#pragma warning disable VSTHRD002 // The application has asked for a blocking call.
        protected override HttpResponseMessage Send(HttpRequestMessage request, CancellationToken cancellationToken) =>
            CallAsync(request, () => Task.FromResult(base.Send(request, cancellationToken)), cancellationToken).GetAwaiter().GetResult();
#pragma warning restore VSTHRD002

        private static async Task<byte[]> EncodeAsync(HttpRequestMessage request, Uri address, CancellationToken cancellation)
        {
            // This buffers the content, so the stub can read it too.
            byte[] body = request.Content is null ? [] : await request.Content.ReadAsByteArrayAsync(cancellation).ConfigureAwait(false);
            IEnumerable<string> headers = request.Headers.NonValidated
                .Where(static header => header.Key != "Transfer-Encoding")
                .Concat(request.Content?.Headers.NonValidated.AsEnumerable() ?? [])
                .Select(static header => $"{header.Key}: {header.Value}\r\n");
            string head = $"{request.Method} {address.PathAndQuery} HTTP/1.1\r\nContent-Length: {body.Length}\r\n{string.Concat(headers)}";
            return [.. Encoding.UTF8.GetBytes(head), .. "\r\n"u8, .. body];
        }

        // A stream may have no end, and can be read only once.
        private static async Task<string> PeekAsync(HttpContent content, CancellationToken cancellation)
        {
            using var copy = new MemoryStream();
            if (content is ByteArrayContent or JsonContent)
            {
                await content.CopyToAsync(copy, cancellation).ConfigureAwait(false);
            }

            return Encoding.UTF8.GetString(copy.ToArray());
        }

        private static async Task TransmitAsync(Task transmission, CancellationToken cancellation)
        {
            try
            {
                await transmission.WaitAsync(cancellation).ConfigureAwait(false);
            }
            catch (IOException broken)
            {
                var reset = new IOException(broken.Message, new SocketException((int)SocketError.ConnectionReset));
                throw new HttpRequestException("An error occurred while sending the request.", reset);
            }
        }

        private async Task<HttpResponseMessage> CallAsync(
            HttpRequestMessage request, Func<Task<HttpResponseMessage>> stub, CancellationToken cancellation)
        {
            if (request.RequestUri is not { IsAbsoluteUri: true } address)
            {
                return await stub().ConfigureAwait(false);
            }

            // The content of a gRPC call may be a stream without an end.
            byte[]? bytes = request.Version.Major == 1 ? await EncodeAsync(request, address, cancellation).ConfigureAwait(false) : null;
            StubCall call = begin(address.Host, bytes);
            await TransmitAsync(call.Sent, cancellation).ConfigureAwait(false);
            HttpResponseMessage response = await call.Sent.ConfigureAwait(false) is { } status
                ? new((HttpStatusCode)status) { RequestMessage = request }
                : await stub().ConfigureAwait(false);

            string body = await PeekAsync(response.Content, cancellation).ConfigureAwait(false);

            // A lost response is not disposed, because a stub may return the same one again.
            await TransmitAsync(call.Answer((int)response.StatusCode, body), cancellation).ConfigureAwait(false);
            return response;
        }
    }
}
