using System.Text;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;

namespace Bank.Api;

/// <summary>Records deposits, and credits each when its message arrives. The repairs are an outbox and an inbox.</summary>
internal sealed class Deposits(Database db, Uri broker, bool isRepaired) : BackgroundService, IAsyncDisposable
{
    private const string Queue = "credits";
    private const string Record = "INSERT INTO deposits VALUES (@value)";
    private const string Credit = "UPDATE accounts SET balance = balance + 10 WHERE id = 1";

    private IConnection _connection = null!;
    private IChannel _channel = null!;

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        _connection = await new ConnectionFactory { Uri = broker }.CreateConnectionAsync(cancellationToken);
        _channel = await _connection.CreateChannelAsync(new CreateChannelOptions(true, true), cancellationToken);
        await _channel.QueueDeclareAsync(Queue, durable: true, exclusive: false, autoDelete: false, cancellationToken: cancellationToken);
        var consumer = new AsyncEventingBasicConsumer(_channel);
        consumer.ReceivedAsync += ConsumeAsync;
        await _channel.BasicConsumeAsync(Queue, autoAck: false, consumer, cancellationToken);
        await base.StartAsync(cancellationToken);
    }

    public async Task AddAsync()
    {
        string id = Guid.NewGuid().ToString();
        if (isRepaired)
        {
            await db.CommitAsync(id, Record, "INSERT INTO outbox VALUES (@value)");
            return;
        }

        // Bug: nothing sends the message if this fails after the commit.
        await db.ExecuteAsync(id, Record);
        await PublishAsync(id);
    }

    public async ValueTask DisposeAsync()
    {
        await _channel.DisposeAsync();
        await _connection.DisposeAsync();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(3));
        while (isRepaired && await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                while (await db.ExecuteAsync(null, "SELECT id FROM outbox LIMIT 1") is string id)
                {
                    await PublishAsync(id);
                    await db.ExecuteAsync(id, "DELETE FROM outbox WHERE id = @value");
                }
            }
            catch (Exception)
            {
                // The next round publishes the message again.
            }
        }
    }

    private async Task PublishAsync(string id) => await _channel.BasicPublishAsync(
        string.Empty, Queue, mandatory: true, new BasicProperties { Persistent = true }, Encoding.UTF8.GetBytes(id));

    private async Task ConsumeAsync(object sender, BasicDeliverEventArgs message)
    {
        try
        {
            // Bug: without the inbox, each delivery is credited.
            string id = Encoding.UTF8.GetString(message.Body.Span);
            await (isRepaired ? db.CommitAsync(id, "INSERT IGNORE INTO inbox VALUES (@value)", Credit) : db.ExecuteAsync(id, Credit));
        }
        catch (Exception)
        {
            await _channel.BasicNackAsync(message.DeliveryTag, multiple: false, requeue: true);
            return;
        }

        await _channel.BasicAckAsync(message.DeliveryTag, multiple: false);
    }
}
