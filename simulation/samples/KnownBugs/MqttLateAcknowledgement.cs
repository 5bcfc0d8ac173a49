using MQTTnet;
using MQTTnet.Exceptions;
using MQTTnet.Protocol;
using MQTTnet.Server;

namespace KnownBugs;

/// <summary>A sensor cancels readings that take too long to publish. A late acknowledgement must not break its connection.</summary>
internal static class MqttLateAcknowledgement
{
    private static readonly TimeSpan ReadingLifetime = TimeSpan.FromMilliseconds(5);

    public static async Task<int> ServeAsync()
    {
        using MqttServer broker = new MqttServerFactory().CreateMqttServer(new MqttServerOptionsBuilder().WithDefaultEndpoint().Build());
        await broker.StartAsync();
        await Task.Delay(Timeout.Infinite);
        return 0;
    }

    public static async Task<int> PublishAsync(string broker)
    {
        using IMqttClient client = new MqttClientFactory().CreateMqttClient();
        MqttClientOptions options = new MqttClientOptionsBuilder().WithTcpServer(broker).Build();
        Exception? complaint = null;
        client.DisconnectedAsync += end =>
        {
            complaint ??= end.Exception as MqttProtocolViolationException;
            return Task.CompletedTask;
        };
        for (int reading = 0; reading < 200 && complaint is null; reading++)
        {
            try
            {
                if (!client.IsConnected)
                {
                    await client.ConnectAsync(options);
                }

                using var outdated = new CancellationTokenSource(ReadingLifetime);
                await client.PublishStringAsync(
                    "temperature", $"{reading}", MqttQualityOfServiceLevel.AtLeastOnce, cancellationToken: outdated.Token);
            }
            catch (Exception failure) when (failure is OperationCanceledException or MqttCommunicationException)
            {
                // The reading was late or the network failed, so continue with the next one.
            }

            await Task.Delay(TimeSpan.FromMilliseconds(10));
        }

        if (complaint is null)
        {
            return 0;
        }

        Console.WriteLine($"the client ended the connection: {complaint.Message}");
        return 1;
    }
}
