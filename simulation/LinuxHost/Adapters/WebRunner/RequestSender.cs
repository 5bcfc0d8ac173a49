using System.Net;
using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.TestHost;
using SimGraph.Hosting.Contracts;

namespace SimGraph.WebRunner;

/// <summary>Sends a request as a local client over HTTPS.</summary>
internal static class RequestSender
{
    public static async Task<ApplicationResponse> SendAsync(TestServer server, WebMessage message)
    {
        try
        {
            using var client =
                new HttpMessageInvoker(server.CreateHandler(static context => context.Connection.RemoteIpAddress = IPAddress.Loopback));
            using var request = new HttpRequestMessage(new HttpMethod(message.Method), $"https://localhost{message.Url}");
            request.Content = message.Body is [] ? null : new ByteArrayContent(message.Body);
            foreach (string[] header in message.Headers.Select(static line => line.Split(':', 2)))
            {
                bool isComputed = header[0].Equals("Content-Length", StringComparison.OrdinalIgnoreCase);
                if (!isComputed && !request.Headers.TryAddWithoutValidation(header[0], header[1]))
                {
                    request.Content?.Headers.TryAddWithoutValidation(header[0], header[1]);
                }
            }

            using HttpResponseMessage response = await client.SendAsync(request, CancellationToken.None);
            IEnumerable<string> answered =
                from header in response.Headers.NonValidated.Concat(response.Content.Headers.NonValidated)
                from value in header.Value
                select $"{header.Key}:{value}";
            return new ApplicationResponse((int)response.StatusCode, [.. answered], await response.Content.ReadAsByteArrayAsync());
        }
#pragma warning disable CA1031 // TestServer throws the handler's exception where a real server answers with an error.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            int status = (exception as BadHttpRequestException)?.StatusCode ?? StatusCodes.Status500InternalServerError;
            return new ApplicationResponse(status, [], Encoding.UTF8.GetBytes(exception.Message));
        }
    }
}
