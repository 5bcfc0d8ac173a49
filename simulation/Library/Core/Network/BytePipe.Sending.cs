using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Network;

/// <content>The sending side, and the faults injected into it.</content>
internal sealed partial class BytePipe
{
    private const int FlightBytesMax = 64 * 1024;
    private const int SegmentsMax = 8;
    private const int SegmentBytesMax = 16;

    private long _freeAt;

    /// <summary>Whether what is sent now arrives at an open end without a fault in its way.</summary>
    public bool IsIntact => !HasObstacle && !_isMute && _receiver.IsOpen;

    private bool HasObstacle => _isSilent || _isHeld || _isHit || _isUnacknowledged;

    /// <summary>Sends as many bytes as fit in the window, and returns their number.</summary>
    public int Send(ReadOnlySpan<byte> bytes)
    {
        if (_isBroken)
        {
            // The reset has not reached the sender yet, so the write appears to succeed. If that reset is lost, this write gets another.
            Discard(bytes);
            if (!_receiver.Outgoing.IsInTransit && IsPassable)
            {
                _receiver.Outgoing.SendReset(bySender: false);
            }

            return bytes.Length;
        }

        int length = Math.Min(bytes.Length, Room);
        if (length == 0)
        {
            // Whatever follows on this connection waits for round trips.
            _link.NoteFault();
            return 0;
        }

        ReadOnlySpan<byte> chunk = bytes[..length];
        if (_network.WantsMessages && TryHold(chunk))
        {
            return length;
        }

        NetworkFault fault = _network.Faults.OfChunk(_sender.Host.Machine);
        if (fault == NetworkFault.None)
        {
            SendChunk(chunk, 0);
        }
        else
        {
            SendFaulty(chunk, fault);
        }

        return length;
    }

    /// <summary>Records that a fault has ended the connection. Each end may learn that much later.</summary>
    public void NoteHit()
    {
        _isHit = _receiver.Outgoing._isHit = true;
        _link.NoteFault();
    }

    /// <summary>A fault counts as a disturbance for as long as a connection that it has affected is in use.</summary>
    public void NoteObstacle()
    {
        if (HasObstacle)
        {
            _link.NoteFault();
        }
    }

    /// <summary>Sends the last step of the handshake, optionally muting everything after it.</summary>
    public void SendEstablished(bool andNothingMore)
    {
        _isMute = andNothingMore;
        Launch(FlightKind.Established, 0, 0);
    }

    /// <summary>Sends the end of the stream, which arrives after all its bytes. It is not sent if bytes were dropped.</summary>
    public void SendEnd()
    {
        if (!_isBroken)
        {
            Launch(FlightKind.End, 0, 0);
        }
    }

    /// <summary>
    /// Sends a reset. Data that has not arrived before it is lost. A reset from the sender's kernel is the last thing that the sender
    /// sends; a reset from a middlebox goes unnoticed by the sender.
    /// </summary>
    public void SendReset(bool bySender = true)
    {
        NoteObstacle();
        _isSenderGone |= bySender;
        if (_isHeld)
        {
            if (bySender)
            {
                SenderVanished();
            }
            else
            {
                Launch(FlightKind.Reset, 0, 0);
            }

            return;
        }

        long arrival = _link.ArrivalOf(0);
        if (_sender.Socket is not null && _link.From != _link.To)
        {
            // Programs often reset right after a send. On a real network only a retransmission makes those bytes arrive after the reset.
            arrival = Math.Max(arrival, _scheduler.NowTicks + (_network.Options.LatencyBase + _network.Options.LatencyJitter).Ticks);
        }

        while (_flights.Count > 0 && _flights.Last.Arrival > arrival)
        {
            _bytes.DropLast(_flights.TakeLast().Length);
        }

        _lastArrival = Math.Max(arrival, _flights.Count > 0 ? _flights.Last.Arrival : 0);
        _flights.Add(new Flight(FlightKind.Reset, 0, _lastArrival, _scheduler.CurrentCause));
        _scheduler.Cancel(this);
        _scheduler.Schedule(this, _flights.First.Arrival - _scheduler.NowTicks);
    }

    /// <summary>Drops the bytes in transit to another machine, if there are any, and then resets both ends.</summary>
    public void LoseInFlight()
    {
        if (_link.From != _link.To && _bytes.Count > Readable && !_isBroken && !IsSenderGone)
        {
            _network.Faults.Count(NetworkFault.LostInFlight, _sender.Host.Machine, _sender.Id, _receiver.Host.Machine);
            DropFlights();
            Break(resetReceiver: true, resetSender: true);
        }
    }

    /// <summary>Resets both ends instead of sending these bytes.</summary>
    public void Lose(ReadOnlySpan<byte> bytes)
    {
        Discard(bytes);
        _network.Faults.Count(NetworkFault.LostInFlight, _sender.Host.Machine, _sender.Id, _receiver.Host.Machine);
        Break(resetReceiver: true, resetSender: true);
    }

    /// <summary>Records bytes that the sender has written and that never arrive.</summary>
    public void Discard(ReadOnlySpan<byte> bytes) =>
        _network.World.Trace.AnnotateLostSend(_sender.Host.Machine, _sender.Id, _sender.IsServer, bytes);

    private void SendChunk(ReadOnlySpan<byte> chunk, long delayTicks)
    {
        _bytes.Write(chunk);
        _network.World.Trace.EmitSend(_sender.Host.Machine, _sender.Id, _sender.IsServer, chunk, _sender.IsPrivate || _receiver.IsPrivate);

        // The content of a large buffer arrives gradually.
        for (int left = chunk.Length; left > 0; left -= FlightBytesMax)
        {
            Launch(FlightKind.Data, Math.Min(left, FlightBytesMax), delayTicks);
        }
    }

    private void SendFaulty(ReadOnlySpan<byte> chunk, NetworkFault fault)
    {
        NetworkFaults faults = _network.Faults;
        Machine machine = _sender.Host.Machine;
        faults.Count(fault, machine, _sender.Id);
        switch (fault)
        {
            case NetworkFault.Segmentation:
                SendInSegments(chunk);
                break;
            case NetworkFault.Stall:
                SendChunk(chunk, faults.Duration(machine, faults.Options.StallMin, faults.Options.StallMax));
                break;
            case NetworkFault.Reset:
                SendPrefix(chunk);
                Break(resetReceiver: true, resetSender: true);
                break;
            case NetworkFault.HalfOpen:
                SendPrefix(chunk);
                bool resetSender = faults.Amount(machine, 2) == 0;
                Break(resetReceiver: !resetSender, resetSender);
                break;
            case NetworkFault.Silence:
                FallSilent();
                SendChunk(chunk, 0);
                break;
            default:
                _network.Degrade(_link, fault);
                SendChunk(chunk, 0);
                break;
        }
    }

    private void SendInSegments(ReadOnlySpan<byte> chunk)
    {
        for (int segments = 1; segments < SegmentsMax && chunk.Length > 1; segments++)
        {
            int length = 1 + _network.Faults.Amount(_sender.Host.Machine, Math.Min(SegmentBytesMax, chunk.Length - 1));
            SendChunk(chunk[..length], 0);
            chunk = chunk[length..];
        }

        SendChunk(chunk, 0);
    }

    private void SendPrefix(ReadOnlySpan<byte> chunk)
    {
        int length = _network.Faults.Amount(_sender.Host.Machine, chunk.Length);
        if (length > 0)
        {
            SendChunk(chunk[..length], 0);
        }

        Discard(chunk[length..]);
    }

    /// <summary>Simulates a middlebox that drops the connection and sends a reset to one or both ends.</summary>
    private void Break(bool resetReceiver, bool resetSender)
    {
        NoteHit();
        if (resetReceiver)
        {
            Launch(FlightKind.Reset, 0, 0);
        }

        if (resetSender)
        {
            _isBroken = true;
            _receiver.Outgoing.SendReset(bySender: false);
        }
    }

    private void Launch(FlightKind kind, int length, long delayTicks)
    {
        _lastArrival = Math.Max(_lastArrival, _link.ArrivalOf(length, ref _freeAt) + delayTicks);
        _link.NoteDelay(_lastArrival < HeldArrival ? _lastArrival - _scheduler.NowTicks : 0, _lastArrival);
        NoteObstacle();
        _flights.Add(new Flight(kind, length, _lastArrival, _scheduler.CurrentCause));
        if (!IsScheduled && !_isHeld)
        {
            _scheduler.Schedule(this, _flights.First.Arrival - _scheduler.NowTicks);
        }
    }
}
