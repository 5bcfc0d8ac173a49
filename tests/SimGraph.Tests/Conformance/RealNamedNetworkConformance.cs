using System.Net;
using SimGraph.Runtime.Production;
using Xunit;

namespace SimGraph.Tests.Conformance;

/// <summary>Names at the network seam against the kernel's loopback, of which Linux has more than one address.</summary>
public sealed class RealNamedNetworkConformance : NamedNetworkConformance
{
    protected override Task RunAsync(Func<NamedHosts, Task> body)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "127.0.0.2 and 127.0.0.3 are addresses of this machine on Linux");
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

    /// <summary>In the place of the system's lookup, which takes no token and may never end.</summary>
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
