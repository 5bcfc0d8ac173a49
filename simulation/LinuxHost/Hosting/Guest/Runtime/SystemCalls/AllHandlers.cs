// The one list of handler classes. It is an attribute, because the driver patches the runtime for it without referring to the guest.

using SimGraph.Hosting.Guest.Runtime.SystemCalls;
using SimGraph.Hosting.Patching;

[assembly: SystemCallHandlers(
    typeof(CertificateHandlers),
    typeof(ClockHandlers), typeof(ErrnoHandlers), typeof(FileAttributeHandlers), typeof(FileHandlers), typeof(FileNameHandlers),
    typeof(FileTransferHandlers), typeof(FolderHandlers), typeof(HostNameHandlers), typeof(InterfaceHandlers), typeof(MappingHandlers),
    typeof(ProcessHandlers), typeof(RandomHandlers), typeof(ReadinessHandlers), typeof(SocketHandlers), typeof(SocketOptionHandlers),
    typeof(SocketTransferHandlers), typeof(TemporaryFileHandlers), typeof(TlsHandlers), typeof(UnixSocketHandlers),
    typeof(UserHandlers), typeof(WatcherHandlers))]
