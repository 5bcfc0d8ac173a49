// The "run" script starts a client, and the server that the first word of the client's name selects.
using KnownBugs;
using PackageTrials.Findings;
using PackageTrials.Servers;
using PackageTrials.Workloads;

await (args switch
{
    ["serve", "cache" or "http"] => WebServer.ServeHttpAsync(),
    ["serve", "grpc"] => WebServer.ServeGrpcAsync(),
    ["serve", "mqtt"] => MqttLateAcknowledgement.ServeAsync(),
    ["serve", "nats"] => NatsServer.ServeAsync(),
    ["serve", "rabbit"] => AmqpBroker.ServeAsync(),
    ["serve", "redis"] => new RedisServer().ServeAsync(),
    ["cache", string server] => CacheWorkload.RunAsync(server),
    ["grpc", string server] => GrpcWorkload.RunAsync(server),
    ["http", string server] => HttpWorkload.RunAsync(server),
    ["mqtt", string server] => MqttWorkload.RunAsync(server),
    ["nats", string server] => NatsWorkload.RunAsync(server),
    ["rabbit", string server] => RabbitWorkload.RunAsync(server),
    ["redis", string server] => RedisWorkload.RunAsync(server),
    ["grpc-retried-stream", string server] => GrpcRetriedStream.RunAsync(server),
    ["grpc-lost-message", string server] => GrpcHedgedStream.LoseMessageAsync(server),
    ["grpc-empty-stream", string server] => GrpcRestartedServer.RunAsync(server),
    ["mqtt-corrupt-message", string server] => MqttCorruptMessage.RunAsync(server),
    ["rabbit-busy-loop", string server] => RabbitBrokenConnection.SpinAsync(server),
    ["rabbit-missed-recovery", string server] => RabbitBrokenConnection.MissRecoveryAsync(server),
    ["rabbit-stuck-recovery", string server] => RabbitBrokenConnection.StallRecoveryAsync(server),
    _ => throw new ArgumentException($"no such program: {string.Join(' ', args)}"),
});
