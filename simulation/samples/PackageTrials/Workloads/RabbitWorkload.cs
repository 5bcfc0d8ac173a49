using System.Text;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;
using RabbitMQ.Client.Exceptions;

namespace PackageTrials.Workloads;

/// <summary>
/// RabbitMQ.Client, with a channel for each worker: confirmations and replies belong to their requests, deliveries keep their order, and
/// connection, channels and consumers recover. https://www.rabbitmq.com/client-libraries/dotnet-api-guide
/// </summary>
internal sealed class RabbitWorkload
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    private readonly Inbox _inbox = new();
    private readonly IChannel[] _channels = new IChannel[Trial.Workers];
    private IConnection? _connection;

    public static async Task RunAsync(string server)
    {
        using var handshakes = new RabbitHandshakeWatch(server);
        var factory = new ConnectionFactory
        {
            EndpointResolverFactory = _ => handshakes,
            AuthMechanisms = [handshakes],
            RequestedHeartbeat = Patience * 2,
            RequestedConnectionTimeout = Patience,
            NetworkRecoveryInterval = TimeSpan.FromMilliseconds(500),
        };
        var workload = new RabbitWorkload();
        var setup = new Trial(TimeSpan.FromMinutes(5), IsExpected);
        await setup.RepeatUntilSuccessAsync("connecting", () => workload.ConnectAsync(factory));
        await new Trial(TimeSpan.FromMinutes(1), IsExpected).RunAsync(workload.CallAsync);
        await setup.RepeatUntilSuccessAsync("disposal", workload.DisconnectAsync);
    }

    private static bool IsExpected(Exception failure) =>
        failure is RabbitMQClientException or IOException or TimeoutException or OperationCanceledException;

    private async Task ConnectAsync(ConnectionFactory factory)
    {
        await DisconnectAsync();
        _connection = await factory.CreateConnectionAsync();
        _connection.RecoverySucceededAsync += (_, _) =>
        {
            if (_connection is { IsOpen: false })
            {
                Check.EndAtKnownFinding("rabbit-missed-recovery");
            }

            return Task.CompletedTask;
        };
        for (int worker = 0; worker < _channels.Length; worker++)
        {
            IChannel channel = _channels[worker] = await _connection.CreateChannelAsync(
                new CreateChannelOptions(publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: true));
            var consumer = new AsyncEventingBasicConsumer(channel);
            consumer.ReceivedAsync += (_, delivery) =>
            {
                _inbox.Receive(Encoding.UTF8.GetString(delivery.Body.Span));
                return Task.CompletedTask;
            };
            await channel.BasicConsumeAsync("news", autoAck: true, $"worker{worker}", consumer);
        }
    }

    private Task DisconnectAsync() => Interlocked.Exchange(ref _connection, null)?.DisposeAsync().AsTask() ?? Task.CompletedTask;

    private async Task CallAsync(Call call)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(call.Token);
        limit.CancelAfter(Patience);
        await _inbox.RoundTripAsync(call, () => PublishAsync(call, limit.Token));
        Check.Equal(call.Id, (await _channels[call.Worker].QueueDeclarePassiveAsync(call.Id, limit.Token)).QueueName);
    }

    private async Task PublishAsync(Call call, CancellationToken token)
    {
        bool isRejected = Random.Shared.Next(4) == 0;
        try
        {
            await _channels[call.Worker].BasicPublishAsync("", isRejected ? "full" : "news", Encoding.UTF8.GetBytes(call.Text), token);
            Check.That(!isRejected, $"publication {call.Id} succeeded, but the broker has not confirmed it");
        }
        catch (PublishException)
        {
            Check.That(isRejected, $"publication {call.Id} got the rejection of another one");
        }
    }
}
