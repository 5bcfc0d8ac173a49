using System.Buffers;
using MQTTnet;

namespace PackageTrials.Findings;

/// <summary>
/// MQTTnet keeps its connection when a publish is cancelled in the middle of its packet. The broker treats the following packets as the
/// rest of the payload, and subscribers receive a message that was never published. Seed 1.
/// </summary>
internal static class MqttCorruptMessage
{
    public static async Task RunAsync(string server)
    {
        using IMqttClient client = new MqttClientFactory().CreateMqttClient();
        using IMqttClient subscriber = new MqttClientFactory().CreateMqttClient();
        subscriber.ApplicationMessageReceivedAsync += static received =>
        {
            byte[] payload = received.ApplicationMessage.Payload.ToArray();
            int foreign = payload.AsSpan().IndexOfAnyExcept(payload[0]);
            Check.That(foreign < 0, $"from byte {foreign} on, a message of {payload.Length} bytes contains other packets");
            return Task.CompletedTask;
        };
        await client.ConnectAsync(new MqttClientOptionsBuilder().WithTcpServer(server).Build());
        await subscriber.ConnectAsync(new MqttClientOptionsBuilder().WithTcpServer(server).Build());
        await subscriber.SubscribeAsync("news");
        try
        {
            using var limit = new CancellationTokenSource(TimeSpan.FromMilliseconds(1));
            await client.PublishStringAsync("news", new string('a', 1_000_000), cancellationToken: limit.Token);
        }
        catch (OperationCanceledException)
        {
            Console.WriteLine($"cancelled; connected: {client.IsConnected}");
        }

        await Task.WhenAll(client.PublishStringAsync("news", new string('b', 1_000_000)), Task.Delay(TimeSpan.FromSeconds(1)));
    }
}
