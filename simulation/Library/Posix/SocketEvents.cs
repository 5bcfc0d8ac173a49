namespace SimGraph.Posix;

/// <summary>What has happened to a socket or another open file. The values match those of the framework.</summary>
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
