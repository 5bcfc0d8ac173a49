// The service of DatabaseClients/Ledgers/kafka-client.yaml. It is a single file, so that the solution does not download librdkafka.
// The broker is that library's own mock, on a loopback port.
#:sdk Microsoft.NET.Sdk.Web
#:package Confluent.Kafka
#:property PublishAot=false

using Confluent.Kafka;

const string Topic = "entries";

var partition = new TopicPartition(Topic, 0);
using IProducer<Null, int> producer = new ProducerBuilder<Null, int>([new("test.mock.num.brokers", "1")]).Build();
using IAdminClient administrator = new DependentAdminClientBuilder(producer.Handle).Build();
BrokerMetadata broker = administrator.GetMetadata(TimeSpan.FromSeconds(10)).Brokers[0];

WebApplication app = WebApplication.Create(["--Logging:LogLevel:Default", "Warning"]);
app.MapGet("/path.txt", static () => "/entries/");
app.MapPut("/entries/{entry}", async (int entry) => { await producer.ProduceAsync(partition, new() { Value = entry }); });
app.MapGet("/entries", () => string.Join(' ', Consume().Distinct()));
await app.RunAsync();

IEnumerable<int> Consume()
{
    var settings = new ConsumerConfig
    {
        BootstrapServers = $"{broker.Host}:{broker.Port}",
        GroupId = "reader",
        EnableAutoCommit = false,
        EnablePartitionEof = true,
        FetchWaitMaxMs = 10,
    };
    using IConsumer<Null, int> consumer = new ConsumerBuilder<Null, int>(settings).Build();
    consumer.Assign(new TopicPartitionOffset(partition, Offset.Beginning));
    while (consumer.Consume() is { IsPartitionEOF: false } record)
    {
        yield return record.Message.Value;
    }
}
