using System.Net;
using System.Net.Sockets;
using Polly;
using Polly.CircuitBreaker;

namespace KnownBugs;

/// <summary>A shop calls a bank through a circuit breaker. An open circuit must let a call through once its break has ended.</summary>
internal static class PollyStuckCircuit
{
    private const int Port = 7000;
    private static readonly TimeSpan Break = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    public static async Task<int> ServeAsync()
    {
        using var listener = new TcpListener(IPAddress.Any, Port);
        listener.Start();
        while (true)
        {
            using TcpClient customer = await listener.AcceptTcpClientAsync();
            await customer.GetStream().WriteAsync("paid"u8.ToArray());
        }
    }

    public static async Task<int> PayAsync(string bank)
    {
        ResiliencePipeline pipeline = new ResiliencePipelineBuilder()
            .AddCircuitBreaker(new CircuitBreakerStrategyOptions { MinimumThroughput = 2, BreakDuration = Break })
            .Build();
        DateTime lastCall = DateTime.UtcNow;
        for (int order = 0; order < 200; order++)
        {
            using var impatient = new CancellationTokenSource(Patience);
            try
            {
                await pipeline.ExecuteAsync(
                    async stop =>
                    {
                        lastCall = DateTime.UtcNow;
                        using var connection = new TcpClient();
                        await connection.ConnectAsync(bank, Port, stop);
                        await connection.GetStream().ReadExactlyAsync(new byte[4], stop);
                    },
                    impatient.Token);
            }
            catch (BrokenCircuitException) when (DateTime.UtcNow - lastCall > 4 * Break)
            {
                Console.WriteLine($"the last call was {DateTime.UtcNow - lastCall} ago, and a break takes {Break}");
                return 1;
            }
            catch (Exception failure)
                when (failure is BrokenCircuitException or OperationCanceledException or IOException or SocketException)
            {
                // The order stays unpaid: the next one tries again.
            }

            await Task.Delay(TimeSpan.FromSeconds(1));
        }

        return 0;
    }
}
