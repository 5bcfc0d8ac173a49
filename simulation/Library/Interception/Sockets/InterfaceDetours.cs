using System.Net;
using System.Net.NetworkInformation;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>Shows a machine its two network interfaces, in which clusters look for their own address.</summary>
internal static class InterfaceDetours
{
    private const string Information = "System.Net.NetworkInformation";
    private const string InterfaceType = $"{Information}.NetworkInterface, {Information}";
    private const string ChangeType = $"{Information}.NetworkChange, {Information}";

    [Replaces(InterfaceType, "GetAllNetworkInterfaces")]
    private static NetworkInterface[] GetAll() =>
        [.. MachineAddresses.InterfacesOf(InterceptedRun.Current.Process.Machine)
            .Select(static one => new Interface(one.Name, NameDetours.AddressOf(one.Address)))];

    [Replaces(InterfaceType, "GetIsNetworkAvailable")]
    private static bool IsAvailable() => true;

    // No address ever changes.
    [Replaces(ChangeType, "add_NetworkAddressChanged")]
    [Replaces(ChangeType, "remove_NetworkAddressChanged")]
    [Replaces(ChangeType, "add_NetworkAvailabilityChanged")]
    [Replaces(ChangeType, "remove_NetworkAvailabilityChanged")]
    private static void Subscribe()
    {
    }

    private sealed class Interface(string name, IPAddress address) : NetworkInterface
    {
        public override string Id => name;

        public override string Name => name;

        public override string Description => name;

        public override OperationalStatus OperationalStatus => OperationalStatus.Up;

        public override NetworkInterfaceType NetworkInterfaceType =>
            IPAddress.IsLoopback(address) ? NetworkInterfaceType.Loopback : NetworkInterfaceType.Ethernet;

        public override long Speed => 10_000_000_000;

        public override bool IsReceiveOnly => false;

        public override bool SupportsMulticast => false;

        public override bool Supports(NetworkInterfaceComponent networkInterfaceComponent) =>
            networkInterfaceComponent == NetworkInterfaceComponent.IPv4;

        public override PhysicalAddress GetPhysicalAddress() => new([2, 0, .. address.GetAddressBytes()]);

        public override IPInterfaceProperties GetIPProperties() => new Properties(address);
    }

    private sealed class Properties(IPAddress address) : IPInterfaceProperties
    {
        public override UnicastIPAddressInformationCollection UnicastAddresses
        {
            get
            {
                var all = Empty<UnicastIPAddressInformationCollection>();
                Kernel.RuntimeMembers.Method(all.GetType(), "InternalAdd").Invoke(all, [new Unicast(address)]);
                return all;
            }
        }

        public override IPAddressInformationCollection AnycastAddresses => Empty<IPAddressInformationCollection>();

        public override MulticastIPAddressInformationCollection MulticastAddresses => Empty<MulticastIPAddressInformationCollection>();

        public override GatewayIPAddressInformationCollection GatewayAddresses => Empty<GatewayIPAddressInformationCollection>();

        public override IPAddressCollection DnsAddresses => throw new PlatformNotSupportedException();

        public override IPAddressCollection DhcpServerAddresses => throw new PlatformNotSupportedException();

        public override IPAddressCollection WinsServersAddresses => throw new PlatformNotSupportedException();

        public override string DnsSuffix => string.Empty;

        public override bool IsDnsEnabled => true;

        public override bool IsDynamicDnsEnabled => false;

        public override IPv4InterfaceProperties GetIPv4Properties() => throw new PlatformNotSupportedException();

        public override IPv6InterfaceProperties GetIPv6Properties() => throw new PlatformNotSupportedException();

        private static T Empty<T>() => (T)Activator.CreateInstance(typeof(T), nonPublic: true)!;
    }

    private sealed class Unicast(IPAddress address) : UnicastIPAddressInformation
    {
        public override IPAddress Address => address;

        public override IPAddress IPv4Mask => new([255, 0, 0, 0]);

        public override int PrefixLength => 8;

        public override bool IsDnsEligible => true;

        public override bool IsTransient => false;

        public override long AddressPreferredLifetime => uint.MaxValue;

        public override long AddressValidLifetime => uint.MaxValue;

        public override long DhcpLeaseLifetime => uint.MaxValue;

        public override DuplicateAddressDetectionState DuplicateAddressDetectionState => DuplicateAddressDetectionState.Preferred;

        public override PrefixOrigin PrefixOrigin => PrefixOrigin.Manual;

        public override SuffixOrigin SuffixOrigin => SuffixOrigin.Manual;
    }
}
