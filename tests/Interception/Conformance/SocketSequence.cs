// Linux handles a packet to the loopback address in a queue of the sending processor, usually before the call returns. A datagram that is
// sent afterwards waits in the same queue, so its arrival shows that the packet has been handled.
//
// A close takes effect only when nothing else refers to the socket. The thread of .NET that collects events does so for a moment after each
// event, and so does a child process while it starts.

using System.Net;
using System.Net.Sockets;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>A sequence whose sockets are on the loopback address, and reach only each other.</summary>
internal abstract class SocketSequence : Sequence
{
    private readonly List<IDisposable> _opened = [];
    private Socket _echo = null!;
    private byte _next;

    protected static IPEndPoint AnyPort => new(IPAddress.Loopback, 0);

#pragma warning disable VSTHRD002 // A sequence is synchronous, and compares the task's own exception.
    protected static T Await<T>(Task<T> task) => task.GetAwaiter().GetResult();

    protected static void Await(Task task) => task.GetAwaiter().GetResult();
#pragma warning restore VSTHRD002

    protected static string Show(byte[] buffer, int count) => $"{count} {Convert.ToHexString(buffer, 0, Math.Min(buffer.Length, 6))}";

    protected sealed override void Execute()
    {
        try
        {
            _echo = Create(AddressFamily.InterNetwork, SocketType.Dgram);
            _echo.Bind(AnyPort);
            _echo.Connect(_echo.LocalEndPoint!);
            Call();
        }
        finally
        {
            _opened.ForEach(static one => one.Dispose());
        }
    }

    protected abstract void Call();

    protected T Own<T>(T opened)
        where T : IDisposable
    {
        _opened.Add(opened);
        return opened;
    }

    /// <summary>A socket of IPv6 also serves IPv4, so that the computer needs no address of IPv6.</summary>
    protected Socket Create(AddressFamily family, SocketType type)
    {
        ProtocolType protocol = family == AddressFamily.Unix ? 0 : type == SocketType.Stream ? ProtocolType.Tcp : ProtocolType.Udp;
        return Own(family == AddressFamily.InterNetworkV6 ? new Socket(type, protocol) : new Socket(family, type, protocol));
    }

    protected byte[] Bytes(int count) => [.. Enumerable.Range(0, count).Select(_ => ++_next)];

    /// <summary>Waits until the packets of the last call and their answers have arrived, and .NET has collected the events.</summary>
    protected void Settle()
    {
        for (int round = 0; round < 2; round++)
        {
            _echo.Send([0]);
            _echo.Receive(new byte[1]);
        }

        Task last = _echo.ReceiveAsync(new byte[1]);
        _echo.Send([0]);
        Await(last);
    }

    protected void AskReadiness(string name, Socket socket) => Ask("Poll", name, () =>
        (socket.Poll(0, SelectMode.SelectRead), socket.Poll(0, SelectMode.SelectWrite), socket.Poll(0, SelectMode.SelectError)));
}
