using KnownBugs;
using RabbitMQ.Client;
using Xunit;

namespace SimGraph.DatabaseTests;

/// <summary>Publishes a message with RabbitMQ's client, to a minimal broker in the same process.</summary>
public sealed class BrokerCallTests
{
    [Fact]
    public Task Publishes()
    {
        _ = AmqpBroker.ServeAsync();
        return SqlRoute.PostAsync(static async () =>
        {
            var factory = new ConnectionFactory { HostName = "127.0.0.1", AutomaticRecoveryEnabled = false };
            var confirming = new CreateChannelOptions(publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: true);
            await using IConnection connection = await factory.CreateConnectionAsync();
            await using IChannel channel = await connection.CreateChannelAsync(confirming);
            await channel.BasicPublishAsync("shop", "paid", "order 1"u8.ToArray());
        });
    }
}
