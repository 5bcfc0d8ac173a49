using MQTTnet;
using MQTTnet.Exceptions;
using MQTTnet.Protocol;

namespace PackageTrials.Workloads;

/// <summary>
/// MQTTnet, client and broker: messages of QoS 0 and 2 arrive in order and at most once (MQTT 5.0, sections 4.3 and 4.6), cancellation
/// ends calls, and a client can connect again (Reconnect_Using_Timer in https://github.com/dotnet/MQTTnet/tree/master/Samples/Client).
/// </summary>
internal static class MqttWorkload
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    public static async Task RunAsync(string server)
    {
        using IMqttClient client = new MqttClientFactory().CreateMqttClient();
        MqttClientOptions options = new MqttClientOptionsBuilder()
            .WithTcpServer(server).WithTimeout(Patience).WithKeepAlivePeriod(Patience * 2).Build();
        var inbox = new Inbox();
        client.ApplicationMessageReceivedAsync += received =>
        {
            inbox.Receive(received.ApplicationMessage.ConvertPayloadToString());
            return Task.CompletedTask;
        };
        var trial = new Trial(Patience * 5, IsExpected);
        bool isSmall = Random.Shared.Next(2) == 0;
        Task calls = trial.RunAsync(call => PublishAsync(client, inbox, isSmall ? call with { Text = call.Id } : call, isSmall));
        while (!calls.IsCompleted)
        {
            await trial.RepeatUntilSuccessAsync("connecting", () => KeepConnectedAsync(client, options));
            await Task.Delay(Random.Shared.Next(1000));
        }

        await calls;
    }

    // The last two are undocumented. A call gets them if the connection ends while it waits to send, or between the steps of QoS 2.
    private static bool IsExpected(Exception failure) =>
        failure is MqttCommunicationException or TimeoutException or OperationCanceledException or ObjectDisposedException
        || (failure is NullReferenceException && failure.StackTrace!.Contains("MqttClient.Request", StringComparison.Ordinal));

    // Because of MqttCorruptMessage, only runs whose messages never fill the send buffer cancel publications. The others abandon them.
    private static async Task PublishAsync(IMqttClient client, Inbox inbox, Call call, bool cancels)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(call.Token);
        limit.CancelAfter(Patience);
        var quality = call.Worker == 0 ? MqttQualityOfServiceLevel.AtMostOnce : MqttQualityOfServiceLevel.ExactlyOnce;
        await inbox.RoundTripAsync(call, () => cancels
            ? client.PublishStringAsync("news", call.Text, quality, cancellationToken: limit.Token)
            : client.PublishStringAsync("news", call.Text, quality).WaitAsync(limit.Token));
    }

    // The client's own keep-alive sends no ping while publications are attempted, even if none gets through.
    private static async Task KeepConnectedAsync(IMqttClient client, MqttClientOptions options)
    {
        using var limit = new CancellationTokenSource(Patience);
        try
        {
            if (client.IsConnected)
            {
                await client.PingAsync(limit.Token);
                return;
            }

            await client.ConnectAsync(options, limit.Token);
            await client.SubscribeAsync("news", MqttQualityOfServiceLevel.ExactlyOnce, limit.Token);
        }
        catch (InvalidOperationException pending) when (pending.Message.Contains("disconnect is pending", StringComparison.Ordinal))
        {
            // IsConnected is already false while the client disconnects. The trial fails if that never ends.
            throw new MqttCommunicationException(pending);
        }
        catch (Exception) when (client.IsConnected)
        {
            await client.DisconnectAsync(cancellationToken: limit.Token);
            throw;
        }
    }
}
