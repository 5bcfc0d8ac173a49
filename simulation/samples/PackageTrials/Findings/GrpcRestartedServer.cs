using Grpc.Core;
using Grpc.Net.Client;
using PackageTrials.Servers;

namespace PackageTrials.Findings;

/// <summary>
/// A stopping server refuses new HTTP/2 streams with GOAWAY, and HttpClient retries their requests on a new connection. Grpc.Net.Client has
/// not buffered the messages of the request stream, so the call ends with OK but without them. This happens without a retry policy.
/// </summary>
internal static class GrpcRestartedServer
{
    public static async Task RunAsync(string server)
    {
        using GrpcChannel channel = GrpcChannel.ForAddress($"http://{server}");
        for (int i = 0; i < 1_000; i++)
        {
            using var stream = channel.CreateCallInvoker()
                .AsyncDuplexStreamingCall(EchoService.Duplex, null, new CallOptions(deadline: DateTime.UtcNow.AddSeconds(10)));
            try
            {
                await stream.RequestStream.WriteAsync("message");
                await stream.RequestStream.CompleteAsync();
                Check.Equal("message", string.Join(' ', await stream.ResponseStream.ReadAllAsync().ToListAsync()));
            }
            catch (Exception failure) when (failure is RpcException or IOException or HttpRequestException)
            {
                // The caller knows that the call has failed.
            }

            await Task.Delay(10);
        }
    }
}
