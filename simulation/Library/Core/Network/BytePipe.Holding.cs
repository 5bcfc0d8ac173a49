namespace SimGraph.Simulation.Network;

/// <content>Holds a message for the scenario. It gets an arrival that no run reaches, so that all later flights queue behind it.</content>
internal sealed partial class BytePipe
{
    private const long HeldArrival = long.MaxValue / 2;

    public void Release()
    {
        _link.HeldMessages--;
        _lastArrival = _link.ArrivalOf(0);
        for (int left = _flights.Count; left > 0; left--)
        {
            Flight flight = _flights.TakeFirst();
            _lastArrival = flight.Arrival >= HeldArrival ? _lastArrival : Math.Max(_lastArrival, flight.Arrival);
            _flights.Add(flight.Arrival >= HeldArrival ? flight with { Arrival = _lastArrival } : flight);
        }

        _link.NoteDelay(long.MaxValue, _lastArrival);
        if (IsScheduled)
        {
            _scheduler.Cancel(this);
            _scheduler.Schedule(this, Math.Max(0, _flights.First.Arrival - _scheduler.NowTicks));
        }
    }

    // Returns false unless the scenario waits for these bytes.
    private bool TryHold(ReadOnlySpan<byte> chunk)
    {
        if (_lastArrival >= HeldArrival || _network.TakeWanted(_link, chunk) is not { } wanted)
        {
            return false;
        }

        _lastArrival = HeldArrival;
        _link.HeldMessages++;
        _network.Faults.Count(NetworkFault.Stall, _sender.Host.Machine, _sender.Id);
        SendChunk(chunk, 0);
        wanted.Held.SetResult(new HeldMessage(this, chunk));
        return true;
    }
}
