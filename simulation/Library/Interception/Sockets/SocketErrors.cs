using System.Net.Sockets;
using SimGraph.Posix;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>Converts the errors of Linux as .NET does.</summary>
internal static class SocketErrors
{
    public static SocketError ErrorOf(int errno) => errno switch
    {
        0 => SocketError.Success,
        ErrorNumber.TryAgain or ErrorNumber.InProgress => SocketError.WouldBlock,
        ErrorNumber.AlreadyInProgress => SocketError.AlreadyInProgress,
        ErrorNumber.AccessDenied or ErrorNumber.NotPermitted => SocketError.AccessDenied,
        ErrorNumber.InvalidArgument => SocketError.InvalidArgument,
        ErrorNumber.BrokenPipe => SocketError.Shutdown,
        ErrorNumber.DestinationRequired => SocketError.DestinationAddressRequired,
        ErrorNumber.MessageTooLong => SocketError.MessageSize,
        ErrorNumber.NoProtocolOption => SocketError.ProtocolOption,
        ErrorNumber.NotSupported => SocketError.OperationNotSupported,
        ErrorNumber.FamilyNotSupported => SocketError.AddressFamilyNotSupported,
        ErrorNumber.AddressInUse => SocketError.AddressAlreadyInUse,
        ErrorNumber.AddressNotAvailable or ErrorNumber.NoSuchFile => SocketError.AddressNotAvailable,
        ErrorNumber.ConnectionAborted => SocketError.ConnectionAborted,
        ErrorNumber.ConnectionReset => SocketError.ConnectionReset,
        ErrorNumber.AlreadyConnected => SocketError.IsConnected,
        ErrorNumber.NotConnected => SocketError.NotConnected,
        ErrorNumber.TimedOut => SocketError.TimedOut,
        ErrorNumber.ConnectionRefused => SocketError.ConnectionRefused,
        ErrorNumber.HostUnreachable => SocketError.HostUnreachable,
        _ => SocketError.SocketError,
    };
}
