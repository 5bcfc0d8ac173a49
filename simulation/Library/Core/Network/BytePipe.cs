// One direction of a connection: the bytes that were sent but not yet read, and the arrival times of those in transit. Only the earliest
// arrival is scheduled at any time, so a chunk costs one event and no allocation. As in TCP, order is preserved within a direction: a late
// chunk delays everything after it.
//
// Data that cannot be delivered (the link is cut, the machine is off) is held, as if being retransmitted, until a heal or the sender's
// retransmission timeout. A reset is not retransmitted: if it cannot be delivered it is lost, and the peer still considers the connection
// open.

using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Network;

/// <summary>One direction of a connection.</summary>
internal sealed partial class BytePipe : ScheduledEvent
{
    private readonly SimulatedNetwork _network;
    private readonly Scheduler _scheduler;
    private readonly NetworkLink _link;
    private readonly SimulatedConnection _sender;
    private readonly SimulatedConnection _receiver;
    private readonly ByteRing _bytes;
    private readonly FlightQueue _flights = new();
    private readonly int _powerLosses;
    private CreditEvent? _credit;
    private RetransmitTimer? _retransmitTimer;
    private long _lastArrival;
    private long _heldSince;
    private int _creditWithheld;
    private bool _isHeld;
    private bool _isSilent;
    private bool _isMute;
    private bool _isBroken;
    private bool _isHit;
    private bool _isSenderGone;
    private bool _isUnacknowledged;

    public BytePipe(SimulatedNetwork network, NetworkLink link, SimulatedConnection sender, SimulatedConnection receiver)
    {
        _network = network;
        _scheduler = network.World.Scheduler;
        _link = link;
        _sender = sender;
        _receiver = receiver;
        _bytes = new ByteRing(network.Buffers);
        _powerLosses = sender.Host.PowerLosses;
    }

    /// <summary>Bytes that have arrived and can be read.</summary>
    public int Readable { get; private set; }

    /// <summary>True once the end of the stream has arrived. It follows the readable bytes.</summary>
    public bool HasEnded { get; private set; }

    public bool HasRoom => Room > 0;

    /// <summary>The number of bytes that the next send accepts.</summary>
    public int Room => _isBroken ? int.MaxValue : Math.Max(0, _link.WindowBytes - _bytes.Count - _creditWithheld);

    /// <summary>True while something that was sent has not arrived.</summary>
    public bool IsInTransit => _flights.Count > 0;

    /// <summary>True while the sender waits for an acknowledgement.</summary>
    public bool IsRetransmitting => _retransmitTimer is { IsScheduled: true };

    public bool IsPassable => !_link.IsCut && _receiver.Host.IsUp && !_isSilent;

    public SimulatedConnection Receiver => _receiver;

    /// <summary>True if retransmission has stopped: the sender ended without an orderly close, or its machine lost power.</summary>
    private bool IsSenderGone => _isSenderGone || _sender.Host.PowerLosses != _powerLosses;

    private NetworkLink AcknowledgementLink => _receiver.Outgoing._link;

    /// <summary>Stops retransmission. Data in transit may still arrive, but held data is lost.</summary>
    public void SenderVanished()
    {
        NoteObstacle();
        _isSenderGone = true;
        StopRetransmitTimer();
        if (_isHeld)
        {
            _isHeld = false;
            DropFlights();
        }
    }

    public int Read(Memory<byte> target)
    {
        int length = _network.Faults.OfRead(_receiver.Host.Machine, Math.Min(target.Length, Readable));
        _bytes.Read(target.Span[..length]);
        Readable -= length;
        if (AcknowledgementLink.IsCut)
        {
            _creditWithheld += length;
            WithholdAcknowledgements();
        }
        else if (_sender.IsWriteWaiting)
        {
            ScheduleCredit();
        }

        return length;
    }

    /// <summary>Retries delivery at the sender's next retransmission, after an obstacle may have been removed.</summary>
    public void Resume()
    {
        if (!_isHeld)
        {
            return;
        }

        _link.NoteFault();
        _isHeld = false;
        if (IsSenderGone)
        {
            DropFlights();
        }
        else if (_flights.Count > 0)
        {
            NetworkFaultOptions options = _network.Faults.Options;
            TimeSpan outage = TimeSpan.FromTicks(_scheduler.NowTicks - _heldSince);
            TimeSpan waitMax = outage < options.RetransmitWaitMax ? outage : options.RetransmitWaitMax;
            long wait = _network.Faults.Duration(_sender.Host.Machine, TimeSpan.Zero, waitMax);
            _link.NoteDelay(wait, _scheduler.NowTicks + wait);
            _scheduler.Schedule(this, wait + _link.ArrivalOf(0) - _scheduler.NowTicks);
        }
    }

    /// <summary>Lets acknowledgements through again, so that the sender learns which bytes have arrived and been read.</summary>
    public void ResumeAcknowledgements()
    {
        _isUnacknowledged = false;
        _creditWithheld = 0;
        if (!_isHeld)
        {
            StopRetransmitTimer();
        }

        if (_sender.IsWriteWaiting)
        {
            ScheduleCredit();
        }
    }

    /// <summary>Resets the sender when its retransmission timeout expires.</summary>
    public void GiveUp()
    {
        if (IsSenderGone || !(_isHeld || _isUnacknowledged))
        {
            return;
        }

        _network.Faults.Count(NetworkFault.GiveUp, _sender.Host.Machine, _sender.Id);
        SenderVanished();
        _sender.HasTimedOut = true;
        NoteHit();
        _sender.WasReset("the peer has not acknowledged anything for too long");
    }

    /// <summary>Retries a blocked write, because the window may have opened.</summary>
    public void GrantCredit() => _sender.ContinueWrite();

    /// <summary>Within a machine, delivers what is in transit now, as Linux does during the sender's system call.</summary>
    public void DeliverLocally()
    {
        if (_link.From == _link.To && IsScheduled && (_receiver.Socket is not null || _flights.First.Kind == FlightKind.Established))
        {
            DeliverEarly(long.MaxValue);
        }
    }

    /// <summary>Delivers the last step of the handshake now, if it is on its way.</summary>
    public void DeliverHandshake()
    {
        if (IsScheduled && IsInTransit && _flights.First.Kind == FlightKind.Established)
        {
            DeliverEarly(_flights.First.Arrival);
        }
    }

    protected internal override void Fire() => DeliverUntil(_scheduler.NowTicks);

    private void DeliverEarly(long ticks)
    {
        long cause = _scheduler.CurrentCause;
        _scheduler.Cancel(this);
        DeliverUntil(ticks);
        _scheduler.CurrentCause = cause;
    }

    private void DeliverUntil(long ticks)
    {
        while (_flights.Count > 0 && _flights.First.Arrival <= ticks)
        {
            if (IsBlocked())
            {
                Hold();
                break;
            }

            Flight flight = _flights.TakeFirst();
            _scheduler.CurrentCause = flight.Cause;
            Deliver(in flight);
        }

        // Wake the reader once for all data that arrived together.
        _receiver.ContinueRead();
        if (!IsInTransit)
        {
            _sender.Socket?.OnDelivered();
        }
        else if (!_isHeld && !IsScheduled)
        {
            _scheduler.Schedule(this, _flights.First.Arrival - _scheduler.NowTicks);
        }
    }

    private bool IsBlocked() => !IsPassable || (!_receiver.IsOpen && AcknowledgementLink.IsCut);

    private void FallSilent()
    {
        _isSilent = true;
        _sender.Socket?.OnDisturbed();
        _receiver.Socket?.OnDisturbed();
    }

    private void Hold()
    {
        _link.NoteFault();
        if (IsSenderGone)
        {
            DropFlights();
            return;
        }

        _isHeld = true;
        _heldSince = _scheduler.NowTicks;
        StartRetransmitTimer();
        if (_isSilent)
        {
            return;
        }

        if (_link.IsCut)
        {
            _link.Hold(this);
        }
        else if (!_receiver.Host.IsUp)
        {
            _receiver.Host.Hold(this);
        }
        else
        {
            AcknowledgementLink.Hold(this);
        }
    }

    private void Deliver(in Flight flight)
    {
        if (flight.Kind == FlightKind.Reset)
        {
            _receiver.ContinueRead();
            _receiver.WasReset("the peer or a middlebox reset the connection");
            return;
        }

        if (!_receiver.IsOpen)
        {
            DeliverToClosedEnd(in flight);
            return;
        }

        switch (flight.Kind)
        {
            case FlightKind.Data:
                Readable += flight.Length;
                _receiver.Host.Machine.Process?.Rules?.Receives();
                _sender.Host.Machine.Process?.Rules?.Delivers();
                _network.World.Trace.Emit(TraceKind.Deliver, _receiver.Host.Machine, _sender.Id, flight.Length);
                break;
            case FlightKind.End:
                HasEnded = true;
                break;
            case FlightKind.Established:
                if (_isMute)
                {
                    FallSilent();
                }
                else
                {
                    _isSilent = false;
                }

                _receiver.BecameEstablished();
                return;
        }

        if (AcknowledgementLink.IsCut)
        {
            WithholdAcknowledgements();
        }
        else if (_retransmitTimer is not null)
        {
            StopRetransmitTimer();
        }
    }

    /// <summary>
    /// The receiver's kernel has no such connection and replies with a reset. The end of the stream is ignored if the receiver was closed
    /// in an orderly way.
    /// </summary>
    private void DeliverToClosedEnd(in Flight flight)
    {
        if (flight.Kind == FlightKind.End && _receiver.WasClosedInOrder)
        {
            return;
        }

        DropFlights();
        _bytes.DropLast(flight.Length);
        _receiver.Outgoing.SendReset();
        if (_receiver.Outgoing._isSilent)
        {
            // The reset is lost, so the sender retransmits until it times out.
            _isUnacknowledged = true;
            StartRetransmitTimer();
        }
    }

    private void DropFlights()
    {
        while (_flights.Count > 0)
        {
            _bytes.DropLast(_flights.TakeLast().Length);
        }

        _scheduler.Cancel(this);
    }

    private void WithholdAcknowledgements()
    {
        _link.NoteFault();
        if (!_isUnacknowledged)
        {
            _isUnacknowledged = true;
            AcknowledgementLink.HoldAcknowledgements(this);
            StartRetransmitTimer();
        }
    }

    private void ScheduleCredit()
    {
        _credit ??= new CreditEvent(this);
        if (!_credit.IsScheduled)
        {
            _scheduler.Schedule(_credit, AcknowledgementLink.ArrivalOf(0) - _scheduler.NowTicks);
        }
    }

    private void StartRetransmitTimer()
    {
        if (IsSenderGone)
        {
            return;
        }

        _retransmitTimer ??= new RetransmitTimer(this);
        if (!_retransmitTimer.IsScheduled)
        {
            NetworkFaultOptions options = _network.Faults.Options;
            long limit = _sender.Socket?.UserTimeout?.Ticks
                ?? _network.Faults.Duration(_sender.Host.Machine, options.RetransmitLimitMin, options.RetransmitLimitMax);
            _scheduler.Schedule(_retransmitTimer, limit);
        }
    }

    private void StopRetransmitTimer()
    {
        if (_retransmitTimer is not null)
        {
            _scheduler.Cancel(_retransmitTimer);
        }
    }

    private sealed class CreditEvent(BytePipe pipe) : ScheduledEvent
    {
        protected internal override void Fire() => pipe.GrantCredit();
    }

    private sealed class RetransmitTimer(BytePipe pipe) : ScheduledEvent
    {
        protected internal override void Fire() => pipe.GiveUp();
    }
}
