using Grpc.Core;
using Grpc.Net.Client;
using Grpc.Net.Client.Configuration;
using PackageTrials.Servers;

namespace PackageTrials.Findings;

/// <summary>Grpc.Net.Client with hedging loses messages of a request stream.</summary>
internal static class GrpcHedgedStream
{
    /// <summary>An attempt that starts while a write waits for the connection omits that message, and ends with OK. Seed 1.</summary>
    public static async Task LoseMessageAsync(string server)
    {
        for (int i = 0; i < 20; i++)
        {
            using GrpcChannel channel = CreateChannel($"http://{server}");
            using var stream = channel.CreateCallInvoker().AsyncDuplexStreamingCall(EchoService.Duplex, null, default);
            await stream.RequestStream.WriteAsync("first");
            await stream.RequestStream.WriteAsync("second");
            await stream.RequestStream.CompleteAsync();
            Check.Equal("first second", string.Join(' ', await stream.ResponseStream.ReadAllAsync().ToListAsync()));
        }
    }

    private static GrpcChannel CreateChannel(string address)
    {
        var hedging = new HedgingPolicy
        {
            MaxAttempts = 3,
            HedgingDelay = TimeSpan.FromMilliseconds(1),
            NonFatalStatusCodes = { StatusCode.Unavailable },
        };
        var method = new MethodConfig { Names = { MethodName.Default }, HedgingPolicy = hedging };
        return GrpcChannel.ForAddress(address, new GrpcChannelOptions { ServiceConfig = new() { MethodConfigs = { method } } });
    }
}
