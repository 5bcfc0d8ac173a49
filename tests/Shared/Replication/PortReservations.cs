using System.Net;
using System.Net.Sockets;

namespace SimGraph.Tests.Replication;

/// <summary>
/// Hands out TCP ports below the kernel's ephemeral range, where an outgoing connection cannot take a port before its server binds it.
/// Test processes run side by side, so each reserves blocks of ports by binding the first port of a block for UDP. That works among
/// different users and clones, and ends with the process. Thread-safe.
/// </summary>
internal sealed class PortReservations : IDisposable
{
    public const int BlockSize = 100;

    private const int FirstPort = 12_000;
    private const int BlockCount = 200;

    private readonly object _gate = new();
    private readonly List<Socket> _reservations = [];
    private readonly Queue<int> _unused = new();

    public List<int> Take(int count)
    {
        var ports = new List<int>();
        lock (_gate)
        {
            while (ports.Count < count)
            {
                if (!_unused.TryDequeue(out int port))
                {
                    ReserveBlock();
                }
                else if (IsFree(port))
                {
                    ports.Add(port);
                }
            }
        }

        return ports;
    }

    public void Dispose() => _reservations.ForEach(static socket => socket.Dispose());

    private static bool IsFree(int port)
    {
        // The socket does not listen: a child process that another test is starting holds a copy of it until its exec.
        using Socket? socket = TryBind(SocketType.Stream, port);
        return socket is not null;
    }

    private static Socket? TryBind(SocketType type, int port)
    {
        var socket = new Socket(AddressFamily.InterNetwork, type, type == SocketType.Stream ? ProtocolType.Tcp : ProtocolType.Udp);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return socket;
        }
        catch (SocketException)
        {
            socket.Dispose();
            return null;
        }
    }

    private void ReserveBlock()
    {
        for (int tried = 0; tried < BlockCount; tried++)
        {
            // The start depends on the process, because the connections of the previous test run may linger on its ports.
            int first = FirstPort + ((Environment.ProcessId + tried) % BlockCount * BlockSize);
            if (TryBind(SocketType.Dgram, first) is { } reservation)
            {
                _reservations.Add(reservation);
                for (int port = first + 1; port < first + BlockSize; port++)
                {
                    _unused.Enqueue(port);
                }

                return;
            }
        }

        throw new InvalidOperationException($"no block of loopback ports from {FirstPort} on can be reserved");
    }
}
