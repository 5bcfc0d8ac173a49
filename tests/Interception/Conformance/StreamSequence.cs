using System.Net;
using System.Net.Sockets;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>Calls on both ends of one connection, over TCP or over a Unix socket.</summary>
internal sealed class StreamSequence : SocketSequence
{
    // TCP holds back the eleventh segment until an acknowledgement comes, which may take a while.
    private const int Steps = 16, SendsMax = 8;

    protected override void Call()
    {
        AddressFamily family = Pick(AddressFamily.InterNetwork, AddressFamily.InterNetworkV6, AddressFamily.Unix);
        Socket listener = Create(family, SocketType.Stream), client = Create(family, SocketType.Stream);
        listener.Bind(family == AddressFamily.Unix ? new UnixDomainSocketEndPoint($"{Pick("", "\0")}{Folder}/socket") : AnyPort);
        listener.Listen();
        (EndPoint address, bool isAsync) = (listener.LocalEndPoint!, Pick(true, false));
        Do("Connect", $"{family} {isAsync}", isAsync ? () => Await(client.ConnectAsync(address)) : () => client.Connect(address));
        Socket server = Own(Pick(true, false) ? listener.Accept() : Await(listener.AcceptAsync()));
        End[] ends = [new("client", client) { IsWatched = isAsync }, new("server", server)];
        Settle();
        foreach (End end in ends.Where(_ => family != AddressFamily.Unix))
        {
            end.Socket.NoDelay = true;
        }

        for (int step = 0; step < Steps && ends.Where(static one => !one.IsClosed).ToArray() is [_, ..] open; step++)
        {
            End own = Pick(open), peer = ends.Single(one => one != own);
            Pick<Action<End, End>>(Send, Send, Receive, Receive, Inspect, Inspect, Finish)(own, peer);
            Settle();
            Array.ForEach(ends, Collect);
        }

        Array.ForEach(ends, static end => end.Cancellation?.Cancel());
        Array.ForEach(ends, static end => ResultOf(() => end.Pending is null ? null : Await(end.Pending)));
    }

    private void Send(End own, End peer)
    {
        (Socket socket, byte[] bytes) = (own.Socket, Bytes(++own.Sends > SendsMax ? 0 : Pick(0, 1, 5, 5, 100)));
        (string name, Func<int> send) = Pick<(string, Func<int>)>(
            ("Send", () => socket.Send(bytes)),
            ("SendAsync", () => Await(socket.SendAsync(bytes))),
            ("SendList", () => socket.Send([bytes[..(bytes.Length / 2)], bytes[(bytes.Length / 2)..]])),
            ("SendWithFlag", () => socket.Send(bytes, SocketFlags.Partial)));
        Ask(name, $"{own.Name} {bytes.Length}", () =>
        {
            int count = send();
            peer.IsDue |= count > 0;
            return count;
        });
    }

    // A call may block only if it has something to return, and only one receive waits at a time.
    private void Receive(End own, End peer)
    {
        (Socket socket, byte[] buffer) = (own.Socket, new byte[Pick(0, 1, 5, 100)]);
        (SocketFlags flags, int kind) = (Pick(SocketFlags.None, SocketFlags.None, SocketFlags.Peek), Random.Next(7));
        (string arguments, bool isReady) = ($"{own.Name} {buffer.Length} {flags}", socket.Poll(0, SelectMode.SelectRead));
        EndPoint sender = socket.AddressFamily == AddressFamily.Unix ? new UnixDomainSocketEndPoint("none") : AnyPort;
        if (own.Pending is not null)
        {
            Do("Cancel", own.Name, own.Cancellation!.Cancel);
            own.IsDue = true;
        }
        else if (kind < 3 || (!isReady && socket.Blocking))
        {
            // Once .NET watches a socket, a late event for earlier data may end a receive of no bytes.
            own.Buffer = own.IsWatched && buffer is [] ? new byte[1] : buffer;
            (own.Cancellation, own.IsDue, own.IsWatched) = (Own(new CancellationTokenSource()), isReady, own.IsWatched || !isReady);
            Do("ReceiveAsync", arguments, () => own.Pending = socket.ReceiveAsync(own.Buffer, flags, own.Cancellation.Token).AsTask());
        }
        else if (kind < 5)
        {
            Ask("Receive", arguments, () => Show(buffer, socket.Receive(buffer, flags)));
        }
        else if (kind == 5)
        {
            Ask("ReceiveList", arguments, () => Show(buffer, socket.Receive([new byte[1], buffer], flags)));
        }
        else
        {
            Ask("ReceiveFrom", arguments, () => $"{socket.ReceiveFrom(buffer, flags, ref sender)} {sender}".Replace(Folder, ""));
        }
    }

    private void Inspect(End own, End peer)
    {
        (Socket socket, string name) = (own.Socket, own.Name);
        Pick<Action>(
            () => AskReadiness(name, socket),
            () => AskReadiness(name, socket),
            () => Ask("Available", name, () => socket.Available),
            () => Ask("Connected", name, () => (socket.Connected, socket.RemoteEndPoint is not null)),
            () => Ask("Error", name, () => (SocketError)socket.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.Error)!),
            () => Ask("Blocking", name, () => socket.Blocking = !socket.Blocking),
            () => Do("LingerZero", name, () => socket.LingerState = new LingerOption(enable: true, seconds: 0)),
            () => Ask("Second", name, () =>
            {
                using var second = new Socket(new SafeSocketHandle(socket.Handle, ownsHandle: false));
                return (second.AddressFamily, second.ProtocolType, second.Connected, second.Blocking, second.Available,
                    ResultOf(() => second.Send(Array.Empty<byte>())),
                    ResultOf(() => second.Blocking ? null : second.Receive(new byte[1], SocketFlags.Peek)));
            }))();
    }

    // A close with a timeout has two steps, which would race with the events of either end.
    private void Finish(End own, End peer)
    {
        (Socket socket, SocketShutdown how) = (own.Socket, Pick(Enum.GetValues<SocketShutdown>()));
        (string name, bool closes, bool endsBoth, Action call) = Pick<(string, bool, bool, Action)>(
            ($"Shutdown{how}", false, false, () => socket.Shutdown(how)),
            ($"Shutdown{how}", false, false, () => socket.Shutdown(how)),
            ($"SecondShutdown{how}", false, false, () =>
            {
                using var second = new Socket(new SafeSocketHandle(socket.Handle, ownsHandle: false));
                second.Shutdown(how);
            }),
            ("Disconnect", false, true, Pick<Action>(() => socket.Disconnect(false), () => Await(socket.DisconnectAsync(false).AsTask()))),
            ("Close0", true, true, () => socket.Close(0)),
            ("CloseInTime", true, true, () => socket.Close(own.IsWatched || peer.Pending is not null ? -1 : 1)),
            ("DisposeHandle", true, true, () => socket.SafeHandle.Dispose()),
            ("Dispose", true, true, socket.Dispose),
            ("Dispose", true, true, socket.Dispose));
        Do(name, own.Name, call);
        own.IsClosed = closes;
        own.IsDue |= endsBoth || how != SocketShutdown.Send;
        peer.IsDue |= endsBoth || how != SocketShutdown.Receive;
    }

    // A receive that has a reason to end is awaited. Any other must still be pending.
    private void Collect(End end)
    {
        if (end.Pending is { } pending)
        {
            Ask("Pending", end.Name, () => end.IsDue || pending.IsCompleted ? Show(end.Buffer, Await(pending)) : "waits");
            end.Pending = end.IsDue ? null : pending;
        }
    }

    private sealed class End(string name, Socket socket)
    {
        public string Name => name;

        public Socket Socket => socket;

        public int Sends { get; set; }

        /// <summary>Whether an operation has waited, so that .NET collects the events of the socket.</summary>
        public bool IsWatched { get; set; }

        public bool IsClosed { get; set; }

        public Task<int>? Pending { get; set; }

        public byte[] Buffer { get; set; } = [];

        public CancellationTokenSource? Cancellation { get; set; }

        /// <summary>Whether something has happened that ends the pending receive.</summary>
        public bool IsDue { get; set; }
    }
}
