// The first argument selects the program; the second names the machine to connect to.
using KnownBugs;

return args switch
{
    ["mqtt-broker"] => await MqttLateAcknowledgement.ServeAsync(),
    ["mqtt", string broker] => await MqttLateAcknowledgement.PublishAsync(broker),
    ["rabbit-broker"] => await AmqpBroker.ServeAsync(),
    ["rabbit", string broker] => await RabbitCancelledPublication.PublishAsync(broker),
    ["grpc-server"] => await GrpcStuckChannel.ServeAsync(),
    ["grpc", string server] => await GrpcStuckChannel.ConnectAsync(server),
    ["bank"] => await PollyStuckCircuit.ServeAsync(),
    ["polly", string bank] => await PollyStuckCircuit.PayAsync(bank),
    _ => throw new ArgumentException($"no such program: {string.Join(' ', args)}"),
};
