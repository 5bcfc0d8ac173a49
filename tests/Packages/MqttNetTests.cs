using MQTTnet;
using MQTTnet.Exceptions;
using MQTTnet.Protocol;
using MQTTnet.Server;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Packages;

/// <summary>A broker of MQTTnet under random faults, and a client that subscribes to its own readings.</summary>
public sealed class MqttNetTests
{
    private const string Topic = "readings";

    [Fact]
    public void Readings_arrive_in_order_and_again_after_the_faults() => PackageTest.Passes(static async (world, harness) =>
    {
        // The broker does not wait for the thread of its monitor, which ends after its current sleep.
        world.Accept("thread of MQTTnet.Server.Internal.MqttServerKeepAliveMonitor.Start*");
        List<int> received = [];
        Machine broker = world.AddMachine("broker", new MachineOptions());
        broker.Boot(static (_, stop) => RunBrokerAsync(stop));
        world.AddMachine("sensor", new MachineOptions()).Boot((_, stop) => KeepPublishingAsync(received, stop));
        await RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(10), broker);

        int duringFaults = received.Count;
        await Task.Delay(TimeSpan.FromSeconds(15));
        Assert.True(received.Count > duringFaults, "no reading has arrived after the faults");
        Assert.Equal(received.Distinct().Order(), received);
    });

    private static async Task RunBrokerAsync(CancellationToken stop)
    {
        using MqttServer broker = new MqttServerFactory().CreateMqttServer(new MqttServerOptionsBuilder().WithDefaultEndpoint().Build());
        await broker.StartAsync();
        await Task.Delay(Timeout.Infinite, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await broker.StopAsync();
    }

    private static async Task KeepPublishingAsync(List<int> received, CancellationToken stop)
    {
        using IMqttClient client = new MqttClientFactory().CreateMqttClient();
        client.ApplicationMessageReceivedAsync += delivery =>
        {
            received.Add(BitConverter.ToInt32(delivery.ApplicationMessage.Payload.FirstSpan));
            return Task.CompletedTask;
        };
        for (int reading = 1; ; reading++, await Task.Delay(250, stop))
        {
            // An acknowledgement can arrive after this limit, which must not break the client.
            using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(1));
            try
            {
                if (!client.IsConnected)
                {
                    await client.ConnectAsync(new MqttClientOptionsBuilder().WithTcpServer("broker").Build(), limit.Token);
                }

                await client.SubscribeAsync(Topic, MqttQualityOfServiceLevel.AtLeastOnce, limit.Token);
                await client.PublishBinaryAsync(
                    Topic, BitConverter.GetBytes(reading), MqttQualityOfServiceLevel.AtLeastOnce, cancellationToken: limit.Token);
            }
            catch (Exception failure) when (failure is OperationCanceledException or MqttCommunicationException)
            {
                // The broker is down or cut off.
            }
        }
    }
}
