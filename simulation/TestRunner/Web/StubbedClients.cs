using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Http;

namespace SimGraph.TestRunner.Web;

/// <summary>Takes the place of the network for each client of <c>IHttpClientFactory</c> whose primary handler is a stub.</summary>
/// <param name="begin">Receives the host and the head of each request.</param>
internal sealed class StubbedClients(Func<string, string, StubCall> begin) : IHttpMessageHandlerBuilderFilter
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

    private sealed class FaultyHandler(Func<string, string, StubCall> begin) : DelegatingHandler
    {
        // gRPC uses POST for queries too, so its calls cannot be judged.
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            request is { Version.Major: 1, RequestUri: { IsAbsoluteUri: true } address }
                ? SendAsync(request, begin(address.Host, HeadOf(request, address)), cancellationToken)
                : base.SendAsync(request, cancellationToken);

        private static string HeadOf(HttpRequestMessage request, Uri address) => $"{request.Method} {address.PathAndQuery} HTTP/1.1\r\n"
            + $"{string.Concat(request.Headers.NonValidated.Select(static header => $"{header.Key}: {header.Value}\r\n"))}\r\n";

        private static HttpRequestException Reset() => new(
            "An error occurred while sending the request.",
            new IOException("Unable to read data from the transport connection.", new SocketException((int)SocketError.ConnectionReset)));

        private async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, StubCall call, CancellationToken cancellation)
        {
            await call.Released.WaitAsync(cancellation).ConfigureAwait(false);
            if (call.LosesRequest)
            {
                throw Reset();
            }

            HttpResponseMessage response = call.IsRefused ? new(HttpStatusCode.ServiceUnavailable) { RequestMessage = request }
                : await base.SendAsync(request, cancellation).ConfigureAwait(false);
            call.Answered((int)response.StatusCode);

            // A lost response is not disposed, because a stub may return the same one again.
            return call.LosesAnswer ? throw Reset() : response;
        }
    }
}
