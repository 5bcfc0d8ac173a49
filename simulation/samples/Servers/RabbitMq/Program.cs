// "publish" sends each order until the broker confirms it. "bill" then writes one invoice for each message.
// The bug: after a lost confirmation, the queue has the order twice. The repair: skip a message whose id is known.

using System.Text;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;

string[] orders = [.. Enumerable.Range(1, 10).Select(number => $"order-{number}")];
bool isRepaired = Environment.GetEnvironmentVariable("REPAIRED") == "true";
var broker = new ConnectionFactory { HostName = "broker", AutomaticRecoveryEnabled = false };
var unconfirmed = new Queue<string>(orders);
if (args is ["bill"])
{
    await UseQueueAsync(BillAsync);
    return;
}

while (unconfirmed.Count > 0)
{
    try
    {
        await UseQueueAsync(PublishAsync);
    }
    catch (Exception error) when (error is RabbitMQClientException or IOException or OperationCanceledException)
    {
        await Task.Delay(500);
    }
}

async Task UseQueueAsync(Func<IChannel, Task> use)
{
    await using IConnection connection = await broker.CreateConnectionAsync();
    await using IChannel channel = await connection.CreateChannelAsync(
        new CreateChannelOptions(publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: true));
    await channel.QueueDeclareAsync("orders", durable: true, exclusive: false, autoDelete: false);
    await use(channel);
}

async Task PublishAsync(IChannel channel)
{
    while (unconfirmed.TryPeek(out string? order))
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(2));
        var properties = new BasicProperties { MessageId = order, Persistent = true };
        await channel.BasicPublishAsync("", "orders", mandatory: true, properties, Encoding.UTF8.GetBytes(order), timeout.Token);
        unconfirmed.Dequeue();
    }
}

async Task BillAsync(IChannel channel)
{
    HashSet<string?> known = [];
    List<string> invoices = [];
    while (await channel.BasicGetAsync("orders", autoAck: false) is { } message)
    {
        if (!isRepaired || known.Add(message.BasicProperties.MessageId))
        {
            invoices.Add(Encoding.UTF8.GetString(message.Body.Span));
        }

        await channel.BasicAckAsync(message.DeliveryTag, multiple: false);
    }

    foreach (string order in orders)
    {
        if (invoices.Count(order.Equals) is not 1 and int count)
        {
            throw new InvalidDataException($"{order} was billed {count} times");
        }
    }
}
