namespace SimGraph.Posix.Sockets;

/// <summary>Socket events of the event port. The values match those of the framework.</summary>
[Flags]
internal enum SocketEvents
{
    None = 0,
    Read = 1,
    Write = 2,
    ReadClosed = 4,
    Close = 8,
    Error = 16,
}
