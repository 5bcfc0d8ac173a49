using Grpc.Core;
using Grpc.Net.Client;
using Grpc.Net.Client.Configuration;
using PackageTrials.Servers;

namespace PackageTrials.Findings;

/// <summary>With a retry policy, a large write to a stream can outlast the deadline of its call, or fail with an internal error.</summary>
internal static class GrpcRetriedStream
{
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(1);

    public static async Task RunAsync(string server)
    {
        var retries = new RetryPolicy
        {
            MaxAttempts = 4,
            InitialBackoff = Deadline / 50,
            MaxBackoff = Deadline,
            BackoffMultiplier = 4,
            RetryableStatusCodes = { StatusCode.Unavailable },
        };
        var config = new ServiceConfig { MethodConfigs = { new MethodConfig { Names = { MethodName.Default }, RetryPolicy = retries } } };
        using GrpcChannel channel = GrpcChannel.ForAddress($"http://{server}", new GrpcChannelOptions { ServiceConfig = config });
        for (int i = 0; i < 10; i++)
        {
            await Check.EndsWithinAsync(Deadline * 2, $"call {i}", () => WriteAsync(channel));
            await Task.Delay(Deadline);
        }
    }

    private static async Task WriteAsync(GrpcChannel channel)
    {
        using var stream = channel.CreateCallInvoker()
            .AsyncDuplexStreamingCall(EchoService.Duplex, null, new CallOptions(deadline: DateTime.UtcNow + Deadline));
        try
        {
            for (int i = 0; i < 4; i++)
            {
                await stream.RequestStream.WriteAsync(new string('x', 300_000));
            }
        }
        catch (Exception failure) when (failure is RpcException or IOException)
        {
            Console.WriteLine(failure.Message);
        }
    }
}
