// .ci/measure/package-trials starts a client, and the server that the first word of its name selects: a file in Systems, or else "serve".
using KnownBugs;
using PackageTrials.Findings;
using PackageTrials.Servers;
using PackageTrials.Workloads;

await (args switch
{
    ["serve", "cache" or "http"] => WebServer.ServeHttpAsync(),
    ["serve", "grpc"] => WebServer.ServeGrpcAsync(),
    ["serve", "mqtt"] => MqttLateAcknowledgement.ServeAsync(),
    ["serve", "rabbit"] => AmqpBroker.ServeAsync(),
    ["install", "hangfire", string server] => HangfireWorkload.InstallAsync(server),
    ["work", "hangfire", string server] => HangfireWorkload.WorkAsync(server),
    ["cache", string server] => CacheWorkload.RunAsync(server),
    ["grpc", string server] => GrpcWorkload.RunAsync(server),
    ["hangfire", string server] => HangfireWorkload.RunAsync(server),
    ["http", string server] => HttpWorkload.RunAsync(server),
    ["mqtt", string server] => MqttWorkload.RunAsync(server),
    ["nats", string server] => NatsWorkload.RunAsync(server),
    ["npgsql", string server] => NpgsqlWorkload.RunAsync(server),
    ["rabbit", string server] => RabbitWorkload.RunAsync(server),
    ["redis", string server] => RedisWorkload.RunAsync(server),
    ["grpc-retried-stream", string server] => GrpcRetriedStream.RunAsync(server),
    ["grpc-lost-message", string server] => GrpcHedgedStream.LoseMessageAsync(server),
    ["grpc-empty-stream", string server] => GrpcRestartedServer.RunAsync(server),
    ["mqtt-corrupt-message", string server] => MqttCorruptMessage.RunAsync(server),
    ["npgsql-cancelled-scalar", string server] => NpgsqlCancelledScalar.RunAsync(server),
    ["rabbit-busy-loop", string server] => RabbitBrokenConnection.SpinAsync(server),
    ["rabbit-missed-recovery", string server] => RabbitBrokenConnection.MissRecoveryAsync(server),
    ["rabbit-stuck-recovery", string server] => RabbitBrokenConnection.StallRecoveryAsync(server),
    _ => throw new ArgumentException($"no such program: {string.Join(' ', args)}"),
});

// A failed check throws on another thread, so the program must not end before that thread has run.
await Task.Delay(TimeSpan.FromSeconds(1));
