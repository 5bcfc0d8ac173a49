using System.Net.Sockets;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception;

public sealed class BusyRetryTests
{
    private const string BusyRetry = "liveness.busy-retry";

    [Fact]
    public void The_lookup_of_a_name_is_no_pause() => Assert.Equal(BusyRetry, Runs.Of(static async (world, _) =>
    {
        world.AddMachine("closed", new MachineOptions()).Boot(static (_, stop) => Task.Delay(Timeout.Infinite, stop));
        await world.AddMachine("client", new MachineOptions()).Boot(static async (_, _) =>
        {
            for (int attempt = 0; attempt < 2_100; attempt++)
            {
                using var client = new TcpClient();
                await client.ConnectAsync("closed", 80).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }).Exited;
    }).Violation?.Name);

    [Theory]
    [InlineData(int.MaxValue, BusyRetry)]
    [InlineData(2_500, null)]
    public void A_missing_file_may_be_opened_for_a_batch_but_not_for_ever(int attempts, string? expected) =>
        Assert.Equal(expected, Runs.Of(_ =>
        {
            for (int attempt = 0; attempt < attempts; attempt++)
            {
                try
                {
                    File.OpenHandle("missing.json").Dispose();
                }
                catch (FileNotFoundException)
                {
                    // Retry.
                }
            }

            return Task.CompletedTask;
        }).Violation?.Name);
}
