using SimGraph.Hosting.Processes;

namespace SimGraph.Hosting.Sockets;

/// <summary>State common to all sockets: readiness, blocking mode and a pending error. Only the running thread accesses it.</summary>
internal abstract class HostedSocket(HostedProcess process, bool isV6)
{
    public HostedProcess Process => process;

    public bool IsV6 => isV6;

    public bool IsNonBlocking { get; set; }

    /// <summary>The timeout of blocking receives, in milliseconds.</summary>
    public int ReceiveTimeout { get; set; } = Timeout.Infinite;

    /// <summary>The integer options that the program has set, so that it can read them back.</summary>
    public Dictionary<(int Level, int Name), int> Options { get; } = [];

    public uint LocalAddress { get; set; }

    public int LocalPort { get; set; }

    public uint RemoteAddress { get; protected set; }

    public int RemotePort { get; protected set; }

    public bool IsConnected { get; protected set; }

    public bool IsClosed { get; protected set; }

    /// <summary>The errno that the next call reports, or 0.</summary>
    public int Error { get; protected set; }

    /// <summary>The user data that the event port reports with this socket's events; null while the socket is not registered.</summary>
    public nint? Watch { get; set; }

    public abstract int Available { get; }

    public abstract bool CanRead { get; }

    public abstract bool CanWrite { get; }

    /// <summary>The current readiness, which is reported when the socket is registered with the event port.</summary>
    public SocketEvents Ready => (CanRead ? SocketEvents.Read : SocketEvents.None) | (CanWrite ? SocketEvents.Write : SocketEvents.None);

    /// <summary>Returns and clears the pending error.</summary>
    public int TakeError()
    {
        int error = Error;
        Error = 0;
        return error;
    }

    public void RaiseEvents(SocketEvents events)
    {
        if (Watch is { } data && events != SocketEvents.None)
        {
            process.Descriptors.Events.Add(data, events);
        }

        process.CheckWaits();
    }

    /// <summary>Shuts down the sending direction.</summary>
    public abstract void CompleteWrites();

    /// <summary>Shuts down the receiving direction.</summary>
    public abstract void EndReading();

    /// <summary>Data that the program has already written is still sent.</summary>
    public abstract void Close();
}
