using System.Net;
using SimGraph.Runtime.Production;

namespace SimGraph.Tests.Conformance;

/// <summary>Runs the host name contract over loopback, which has several addresses on Linux.</summary>
[LinuxOnly("127.0.0.2 and 127.0.0.3 must be loopback addresses")]
public sealed class RealNamedNetworkConformance : NamedNetworkConformance
{
    protected override Task RunAsync(Func<NamedHosts, Task> body)
    {
        var names = new NameTable();
        var network = new SocketNetwork(new DnsNameResolver(names.LookUpAsync), TimeProvider.System, backlog: 1);
        var hosts = new NamedHosts(
            new LoopbackPlatform("client", network),
            [new LoopbackPlatform("first", network), new LoopbackPlatform("second", network)],
            ["127.0.0.2", "127.0.0.3"],
            names.Set,
            names.Silence);
        return Task.Run(() => body(hosts));
    }

    /// <summary>Replaces the system's lookup, which cannot be cancelled and may hang.</summary>
    private sealed class NameTable
    {
        private readonly Dictionary<string, IPAddress[]> _names = [];
        private bool _isSilent;

        public void Set(string name, string[] hosts) => _names[name] = [.. hosts.Select(IPAddress.Parse)];

        public void Silence() => _isSilent = true;

        public Task<IPAddress[]> LookUpAsync(string name) =>
            _isSilent ? new TaskCompletionSource<IPAddress[]>().Task : Task.FromResult(_names[name]);
    }
}
