using System.Net;
using System.Net.NetworkInformation;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>A network interface of a machine.</summary>
internal sealed class MachineInterface(string name, int index, IPAddress address) : NetworkInterface
{
    public override string Id => name;

    public override string Name => name;

    public override string Description => name;

    public override OperationalStatus OperationalStatus => OperationalStatus.Up;

    public override NetworkInterfaceType NetworkInterfaceType => IsLoopback ? NetworkInterfaceType.Loopback : NetworkInterfaceType.Ethernet;

    public override long Speed => IsLoopback ? -1 : 10_000_000_000;

    public override bool IsReceiveOnly => OnlyOnWindows(false);

    public override bool SupportsMulticast => !IsLoopback;

    private bool IsLoopback => IPAddress.IsLoopback(address);

    /// <summary>Fills a collection of .NET that has no public way to add to it.</summary>
    public static T CollectionOf<T>(params IEnumerable<object> items)
    {
        var all = (T)Activator.CreateInstance(typeof(T), nonPublic: true)!;
        items.ToList().ForEach(item => RuntimeMembers.Method(typeof(T), "InternalAdd").Invoke(all, [item]));
        return all;
    }

    /// <summary>.NET cannot tell this on Linux. A program that sees Windows may rightly ask for it.</summary>
    public static T OnlyOnWindows<T>(T value) => OperatingSystem.IsWindows() ? value : throw new PlatformNotSupportedException();

    public static Exception RefuseStatistics() => InterceptedRun.Current.Refuse("reads statistics of the network, which are not simulated");

    public override bool Supports(NetworkInterfaceComponent networkInterfaceComponent) =>
        networkInterfaceComponent == NetworkInterfaceComponent.IPv4;

    public override PhysicalAddress GetPhysicalAddress() => new(IsLoopback ? new byte[6] : [2, 0, .. address.GetAddressBytes()]);

    public override IPInterfaceProperties GetIPProperties() => new Properties(index, address, mtu: IsLoopback ? 65_536 : 1500);

    public override IPInterfaceStatistics GetIPStatistics() => throw RefuseStatistics();

    public override IPv4InterfaceStatistics GetIPv4Statistics() => throw RefuseStatistics();

    private sealed class Properties(int index, IPAddress address, int mtu) : IPInterfaceProperties
    {
        public override UnicastIPAddressInformationCollection UnicastAddresses =>
            CollectionOf<UnicastIPAddressInformationCollection>(new Unicast(address));

        public override IPAddressInformationCollection AnycastAddresses => OnlyOnWindows(CollectionOf<IPAddressInformationCollection>());

        public override MulticastIPAddressInformationCollection MulticastAddresses =>
            CollectionOf<MulticastIPAddressInformationCollection>();

        public override GatewayIPAddressInformationCollection GatewayAddresses => CollectionOf<GatewayIPAddressInformationCollection>();

        public override IPAddressCollection DnsAddresses => new Addresses([SocketAddresses.AddressOf(NameServer.Address)]);

        public override IPAddressCollection DhcpServerAddresses => new Addresses([]);

        public override IPAddressCollection WinsServersAddresses => new Addresses([]);

        public override string DnsSuffix => string.Empty;

        public override bool IsDnsEnabled => true;

        public override bool IsDynamicDnsEnabled => OnlyOnWindows(false);

        public override IPv4InterfaceProperties GetIPv4Properties() => new PropertiesV4(index, mtu);

        public override IPv6InterfaceProperties GetIPv6Properties() => new PropertiesV6(index, mtu);
    }

    private sealed class PropertiesV4(int index, int mtu) : IPv4InterfaceProperties
    {
        public override int Index => index;

        public override int Mtu => mtu;

        public override bool IsForwardingEnabled => false;

        public override bool UsesWins => false;

        public override bool IsDhcpEnabled => OnlyOnWindows(false);

        public override bool IsAutomaticPrivateAddressingActive => OnlyOnWindows(false);

        public override bool IsAutomaticPrivateAddressingEnabled => OnlyOnWindows(false);
    }

    private sealed class PropertiesV6(int index, int mtu) : IPv6InterfaceProperties
    {
        public override int Index => index;

        public override int Mtu => mtu;

        public override long GetScopeId(ScopeLevel scopeLevel) => scopeLevel <= ScopeLevel.Subnet ? index : 0;
    }

    private sealed class Addresses(IPAddress[] all) : IPAddressCollection
    {
        public override int Count => all.Length;

        public override IPAddress this[int index] => all[index];

        public override bool Contains(IPAddress address) => all.Contains(address);

        public override void CopyTo(IPAddress[] array, int offset) => all.CopyTo(array, offset);

        public override IEnumerator<IPAddress> GetEnumerator() => all.AsEnumerable().GetEnumerator();
    }

    private sealed class Unicast(IPAddress address) : UnicastIPAddressInformation
    {
        public override IPAddress Address => address;

        public override IPAddress IPv4Mask => new([255, 0, 0, 0]);

        public override int PrefixLength => 8;

        public override bool IsDnsEligible => OnlyOnWindows(true);

        public override bool IsTransient => OnlyOnWindows(false);

        public override long AddressPreferredLifetime => OnlyOnWindows(uint.MaxValue);

        public override long AddressValidLifetime => OnlyOnWindows(uint.MaxValue);

        public override long DhcpLeaseLifetime => OnlyOnWindows(uint.MaxValue);

        public override DuplicateAddressDetectionState DuplicateAddressDetectionState =>
            OnlyOnWindows(DuplicateAddressDetectionState.Preferred);

        public override PrefixOrigin PrefixOrigin => OnlyOnWindows(PrefixOrigin.Manual);

        public override SuffixOrigin SuffixOrigin => OnlyOnWindows(SuffixOrigin.Manual);
    }
}
