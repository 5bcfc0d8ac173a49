using System.Net;
using System.Net.NetworkInformation;
using System.Net.Security;
using System.Net.Sockets;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>The names, addresses and ports that a machine sees are those of the world.</summary>
public sealed class NameTests
{
    [Fact]
    public void Records_come_from_the_name_service_of_the_world() => Runs.Passing(static async (world, _) =>
    {
        world.AddMachine("first", new MachineOptions());
        world.AddMachine("second", new MachineOptions());
        world.Network.Names.Set("shop.test", "first", "second");
        using var resolver = new DnsResolver();

        DnsResult<AddressRecord> both = await Dns.ResolveAddressesAsync("shop.test.");
        Assert.Equal(["10.0.0.1", "10.0.0.2"], both.Records.Select(static one => $"{one.Address}"));
        Assert.Equal("second", Assert.Single(resolver.ResolvePtr(IPAddress.Parse("10.0.0.2")).Records).Name);
        Assert.Equal((DnsResponseCode.NoError, 0), Summary(resolver.ResolveAddresses("first", AddressFamily.InterNetworkV6)));
        Assert.Equal((DnsResponseCode.NoError, 0), Summary(await resolver.ResolveMxAsync("shop.test")));
        Assert.Equal((DnsResponseCode.NxDomain, 0), Summary(await resolver.ResolveSrvAsync("_http._tcp.shop.test")));
        Assert.Equal((DnsResponseCode.NxDomain, 0), Summary(resolver.ResolveTxt("missing.test")));
        Assert.Equal((DnsResponseCode.NxDomain, 0), Summary(resolver.ResolvePtr(IPAddress.Parse("10.0.0.9"))));
        world.Network.Names.IsFailing = true;
        Assert.Equal((DnsResponseCode.ServerFailure, 0), Summary(resolver.ResolveNs("shop.test")));
        Assert.Equal((DnsResponseCode.ServerFailure, 0), Summary(resolver.ResolveCName("shop.test")));
    });

    [Fact]
    [LinuxOnly("other systems ask the servers with a native call, which is refused")]
    public void A_resolver_can_ask_the_name_server_of_the_interface() => Runs.Passing(static async _ =>
    {
        IPAddress server = Assert.Single(NetworkInterface.GetAllNetworkInterfaces()[1].GetIPProperties().DnsAddresses);
        await using var resolver = new DnsResolver(new DnsResolverOptions { Servers = { new IPEndPoint(server, 53) } });

        DnsResult<AddressRecord> found = await resolver.ResolveAddressesAsync("server", AddressFamily.InterNetwork);

        Assert.Equal("10.0.0.1", $"{Assert.Single(found.Records).Address}");
    });

    [Fact]
    public void A_machine_has_no_Kerberos() => Runs.Passing(static _ =>
    {
        using var client = new NegotiateAuthentication(new NegotiateAuthenticationClientOptions { TargetName = "HTTP/localhost" });
        Assert.Null(client.GetOutgoingBlob(ReadOnlySpan<byte>.Empty, out NegotiateAuthenticationStatusCode status));
        Assert.Equal(NegotiateAuthenticationStatusCode.Unsupported, status);
        return Task.CompletedTask;
    });

    [Fact]
    public void A_machine_describes_its_own_name_and_interfaces() => Runs.Passing(static async _ =>
    {
        var machine = IPGlobalProperties.GetIPGlobalProperties();
        NetworkInterface[] all = NetworkInterface.GetAllNetworkInterfaces();

        Assert.Equal(("server", ""), (machine.HostName, machine.DomainName));
        Assert.Equal(["127.0.0.1", "10.0.0.1"], (await machine.GetUnicastAddressesAsync()).Select(static one => $"{one.Address}"));
        Assert.Equal([1, 2], all.Select(static one => one.GetIPProperties().GetIPv4Properties().Index));
        Assert.Equal(1, NetworkInterface.LoopbackInterfaceIndex);
    });

    [Fact]
    public void A_machine_lists_the_ports_that_it_uses() => Runs.Passing(static async _ =>
    {
        var machine = IPGlobalProperties.GetIPGlobalProperties();
        using var datagrams = new UdpClient(53);
        using (var listener = new TcpListener(IPAddress.Loopback, 80))
        {
            listener.Start();
            using var client = new TcpClient(AddressFamily.InterNetwork);
            await client.ConnectAsync(IPAddress.Loopback, 80);
            Assert.Equal("127.0.0.1:80", $"{Assert.Single(machine.GetActiveTcpListeners())}");
            Assert.Equal(client.Client.LocalEndPoint, Assert.Single(machine.GetActiveTcpConnections()).LocalEndPoint);
        }

        Assert.Empty(machine.GetActiveTcpListeners());
        Assert.Equal("0.0.0.0:53", $"{Assert.Single(machine.GetActiveUdpListeners())}");
    });

    private static (DnsResponseCode, int) Summary<T>(DnsResult<T> result) => (result.ResponseCode, result.Records.Count);
}
