using Grpc.Core;
using Grpc.Net.Client;
using Grpc.Net.Client.Configuration;
using PackageTrials.Servers;

namespace PackageTrials.Workloads;

/// <summary>
/// Grpc.Net.Client, plain or with retries or hedging: a call ends at its deadline, a stream is complete and in order, and the channel
/// reconnects. https://learn.microsoft.com/aspnet/core/grpc/deadlines-cancellation
/// </summary>
internal static class GrpcWorkload
{
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(1);

    public static async Task RunAsync(string server)
    {
        using var handler = new SocketsHttpHandler
        {
            ConnectTimeout = TimeSpan.FromSeconds(2),
            KeepAlivePingDelay = TimeSpan.FromSeconds(2),
            KeepAlivePingTimeout = TimeSpan.FromSeconds(2),
        };
        using GrpcChannel channel = GrpcChannel.ForAddress($"http://{server}", new GrpcChannelOptions
        {
            HttpHandler = handler,
            MaxReconnectBackoff = TimeSpan.FromSeconds(2),
            ServiceConfig = new ServiceConfig { MethodConfigs = { DrawPolicy() } },
        });
        CallInvoker invoker = channel.CreateCallInvoker();
        // A write to a stream may pass on the exception of its HTTP/2 connection.
        var trial = new Trial(Deadline * 1.1, static failure => failure is RpcException or IOException or HttpRequestException);
        await trial.RunAsync(async call =>
        {
            var options = new CallOptions(deadline: DateTime.UtcNow + Deadline, cancellationToken: call.Token);
            if (call.Worker == 0)
            {
                await StreamAsync(invoker, options, call);
                return;
            }

            using var unary = invoker.AsyncUnaryCall(EchoService.Unary, null, options.WithWaitForReady(call.Worker == 1), call.Text);
            Check.Equal(call.Text, await unary);
        });
    }

    private static async Task StreamAsync(CallInvoker invoker, CallOptions options, Call call)
    {
        string[] messages = ["first", call.Text, "last"];
        using var stream = invoker.AsyncDuplexStreamingCall(EchoService.Duplex, null, options);
        foreach (string message in messages)
        {
            await stream.RequestStream.WriteAsync(message);
        }

        await stream.RequestStream.CompleteAsync();
        Check.Equal(string.Join(' ', messages), string.Join(' ', await stream.ResponseStream.ReadAllAsync().ToListAsync()));
    }

    private static MethodConfig DrawPolicy()
    {
        TimeSpan delay = TimeSpan.FromMilliseconds(20);
        string[] policies = ["none", "retry", "hedging"];
        string policy = policies[Random.Shared.Next(policies.Length)];
        Console.WriteLine($"policy: {policy}");
        return new MethodConfig
        {
            // Streams are not hedged, because of GrpcHedgedStream.
            Names = { new MethodName { Service = EchoService.Unary.ServiceName, Method = policy == "hedging" ? "Unary" : null } },
            RetryPolicy = policy != "retry" ? null : new RetryPolicy
            {
                MaxAttempts = 4,
                InitialBackoff = delay,
                MaxBackoff = Deadline,
                BackoffMultiplier = 4,
                RetryableStatusCodes = { StatusCode.Unavailable },
            },
            HedgingPolicy = policy != "hedging" ? null
                : new HedgingPolicy { MaxAttempts = 3, HedgingDelay = delay, NonFatalStatusCodes = { StatusCode.Unavailable } },
        };
    }
}
