using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>The framework's equivalent of <c>msghdr</c>.</summary>
internal unsafe struct MessageHeader
{
    public byte* SocketAddress;
    public IOVector* IOVectors;
    public byte* ControlBuffer;
    public int SocketAddressLength;
    public int IOVectorCount;
    public int ControlBufferLength;
    public int Flags;
}
