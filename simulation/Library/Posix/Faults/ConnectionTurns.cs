// Connections within a machine do not count. HTTP/1.1 and other protocols that alternate have one turn per call, and Expect: 100-continue
// adds one. Each round trip of a TLS handshake or a login is a turn too, and a session ticket can be a response. HTTP/2 and gRPC send
// settings, acknowledgments and concurrent calls on one connection, so their turns are not calls, and a lost response fails all calls on
// that connection.

using System.Text;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Posix.Faults;

/// <summary>
/// Divides the bytes of a TCP connection into requests and answers without knowing its protocol. A request is all that the connecting side
/// sends until the accepting side sends, and that is its answer. Both ends share this object.
/// </summary>
internal sealed class ConnectionTurns(MachineTraffic traffic)
{
    public const string Request = "request";
    public const string Answer = "answer";

    /// <summary>The event of either a request or an answer.</summary>
    public const string Message = "message";

    /// <summary>The length of the beginning of a request in which <see cref="RequestContains"/> searches.</summary>
    public const int HeadBytes = 512;

    private readonly byte[] _head = new byte[HeadBytes];
    private int _headLength;
    private Func<bool>? _confirmLoss;
    private bool _losesRequest;

    public MachineTraffic Traffic => traffic;

    public IConnectionTap? Tap { get; init; }

    public Machine Client => traffic.Client;

    public Machine Server => traffic.Server;

    /// <summary>Whether the latest message is a request.</summary>
    public bool AwaitsAnswer { get; private set; }

    /// <summary>The machine to which the latest message was sent.</summary>
    public Machine Receiver => AwaitsAnswer ? Server : Client;

    public static bool IsEvent(string name) => name is Request or Answer or Message;

    /// <summary>Whether a text is near the beginning of the latest request, within its first write.</summary>
    public bool RequestContains(string text) => _head.AsSpan(0, _headLength).IndexOf(Encoding.UTF8.GetBytes(text)) >= 0;

    /// <summary>Loses the current request or its answer, and resets the connection. Called during the event of a message.</summary>
    /// <param name="request">Whether the request is lost. Otherwise the answer is, whenever the server begins it.</param>
    /// <param name="confirm">Called at that moment. Returns false if the faults have ended in the meantime.</param>
    public void Lose(bool request, Func<bool> confirm) => (_losesRequest, _confirmLoss) = (request, _confirmLoss + confirm);

    /// <summary>Reports the event of a message if these bytes, which are in transit now, are its first.</summary>
    public void OnSent(SimulatedConnection end, ReadOnlySpan<byte> bytes, SystemCallFaults faults)
    {
        Machine sender = end.Host.Machine;
        traffic.HasData = true;
        if (Client == Server || AwaitsAnswer == (sender == Client))
        {
            return;
        }

        AwaitsAnswer = sender == Client;
        if (AwaitsAnswer)
        {
            _headLength = Math.Min(bytes.Length, HeadBytes);
            bytes[.._headLength].CopyTo(_head);
            traffic.Requests++;
        }
        else
        {
            traffic.CountAnswer(bytes);
        }

        faults.Sending = this;
        sender.World.Trace.Triggers.Report(sender, AwaitsAnswer ? Request : Answer);
        sender.World.Trace.Triggers.Report(sender, Message);
        faults.Sending = null;
        if (_losesRequest != AwaitsAnswer || _confirmLoss is not { } confirm)
        {
            return;
        }

        // A loss that is not confirmed must not move to the next message.
        _confirmLoss = null;
        if (confirm())
        {
            end.Outgoing.LoseInFlight();
        }
    }
}
