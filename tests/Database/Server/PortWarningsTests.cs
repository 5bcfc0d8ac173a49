using System.Collections.Immutable;
using Microsoft.Extensions.Logging;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;
using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Network;
using SimGraph.Server;
using SimGraph.Tests.ZeroMq;
using Xunit;

namespace SimGraph.Tests.Server;

/// <summary>These tests open no ports, and resolve names from a table.</summary>
public sealed class PortWarningsTests
{
    [Theory]
    [InlineData("writes", "")]
    [InlineData("tls", "publish catch-up")]
    [InlineData("tls tokens writes", "publish catch-up forwarding")]
    [InlineData("tokens", "publish catch-up")]
    [InlineData("tokens keys", "")]
    [InlineData("keys writes", "node discovery")]
    [InlineData("tls tokens keys writes", "")]
    public async Task Each_unprotected_port_gets_a_warning(string settings, string ports) =>
        Assert.Equal(ports, await WarnedPortsAsync("0.0.0.0", settings.Split(' ')));

    [Theory]
    [InlineData("127.0.0.1", false)]
    [InlineData("127.8.9.1", false)]
    [InlineData("[::1]", false)]
    [InlineData("::ffff:127.0.0.1", false)]
    [InlineData("local", false)]
    [InlineData("*", true)]
    [InlineData("[::]", true)]
    [InlineData("192.0.2.1", true)]
    [InlineData("mixed", true)]
    [InlineData("unknown", true)]
    public async Task Only_ports_that_other_machines_can_reach_get_a_warning(string host, bool isReachable) =>
        Assert.Equal(isReachable ? "publish catch-up" : string.Empty, await WarnedPortsAsync(host, ["tls"]));

    private static async Task<string> WarnedPortsAsync(string host, string[] settings)
    {
        var self = new NodeId(1);
        var node = new ReplicaOptions
        {
            Self = self,
            Members = ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty.Add(self, new NetworkAddress(host, 1)),
            Discovery = new NodeDiscoveryOptions { ListenAddress = new NetworkAddress(host, 2) },
        };
        var ports = new PublisherOptions
        {
            PublishAddress = new NetworkAddress(host, 3),
            ControlAddress = new NetworkAddress(host, 4),
            ForwardAddress = new NetworkAddress(host, 5),
            AcceptsForwardedWrites = settings.Contains("writes"),
            Cluster = new ClientOptions { Addresses = [node.Members[self]] },
        };
        var publishing = new Publishing(ports, settings.Contains("keys") ? new TestKey().Trusting(new TestKey()) : null);
        var log = new WarnedPorts();
        await new PortWarnings(node, publishing, settings.Contains("tls"), settings.Contains("tokens"))
            .LogAsync(log, new NameTable(), TimeProvider.System);
        return string.Join(' ', log.Names);
    }

    private sealed class NameTable : INameResolver
    {
        public ValueTask<IReadOnlyList<string>> ResolveAsync(string name, CancellationToken cancellationToken) => name switch
        {
            "local" => new(["127.0.0.1", "::1"]),
            "mixed" => new(["127.0.0.1", "192.0.2.1"]),
            _ => throw new NetworkException(NetworkError.Unreachable, $"'{name}' does not resolve"),
        };
    }

    private sealed class WarnedPorts : ILogger
    {
        public List<string> Names { get; } = [];

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel == LogLevel.Warning;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            Names.Add(formatter(state, exception).Split(' ')[1]);
    }
}
