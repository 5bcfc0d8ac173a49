using System.Net.NetworkInformation;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>Shows a machine its two network interfaces, in which clusters look for their own address, and its open ports.</summary>
internal static class InterfaceDetours
{
    private const string Information = "System.Net.NetworkInformation";
    private const string InterfaceType = $"{Information}.NetworkInterface, {Information}";
    private const string ChangeType = $"{Information}.NetworkChange, {Information}";

    [Replaces(InterfaceType, "GetAllNetworkInterfaces")]
    private static NetworkInterface[] GetAll() =>
        [.. MachineAddresses.InterfacesOf(InterceptedRun.Current.Process.Machine)
            .Select(static (one, index) => new MachineInterface(one.Name, index + 1, SocketAddresses.AddressOf(one.Address)))];

    [Replaces(InterfaceType, "GetIsNetworkAvailable")]
    private static bool IsAvailable() => true;

    [Replaces(InterfaceType, "get_LoopbackInterfaceIndex")]
    [Replaces(InterfaceType, "get_IPv6LoopbackInterfaceIndex")]
    private static int GetLoopbackIndex() => 1;

    [Replaces($"{Information}.IPGlobalProperties, {Information}", "GetIPGlobalProperties")]
    private static IPGlobalProperties GetProperties() => new MachineProperties();

    // No address ever changes.
    [Replaces(ChangeType, "add_NetworkAddressChanged")]
    [Replaces(ChangeType, "remove_NetworkAddressChanged")]
    [Replaces(ChangeType, "add_NetworkAvailabilityChanged")]
    [Replaces(ChangeType, "remove_NetworkAvailabilityChanged")]
    private static void Subscribe()
    {
    }
}
