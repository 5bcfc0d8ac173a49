namespace SimGraph.Simulation.Network;

/// <content>
/// Holds messages for the scenario. A held message gets a delivery time that no run reaches, so all later data queues behind it.
/// </content>
internal sealed partial class BytePipe
{
    private const long HeldArrival = long.MaxValue / 2;

    private int _holds;

    /// <summary>Lets the flights with this arrival continue, up to an earlier message that is still held.</summary>
    public void Release(long held)
    {
        _link.HeldMessages--;
        long arrival = _link.ArrivalOf(0);
        for (int left = _flights.Count; left > 0; left--)
        {
            Flight flight = _flights.TakeFirst();
            arrival = flight.Arrival < held ? Math.Max(arrival, flight.Arrival) : arrival;
            _flights.Add(flight.Arrival == held ? flight with { Arrival = arrival } : flight);
        }

        _lastArrival = _lastArrival == held ? arrival : _lastArrival;
        _link.NoteDelay(arrival < HeldArrival ? long.MaxValue : 0, arrival);
        if (IsScheduled)
        {
            _scheduler.Cancel(this);
            _scheduler.Schedule(this, Math.Max(0, _flights.First.Arrival - _scheduler.NowTicks));
        }
    }

    // Returns false unless the scenario waits for these bytes.
    private bool TryHold(ReadOnlySpan<byte> chunk)
    {
        if (_network.TakeWanted(_link, chunk) is not { } wanted)
        {
            return false;
        }

        _lastArrival = HeldArrival + ++_holds;
        _link.HeldMessages++;
        _network.Faults.Count(NetworkFault.Stall, _sender.Host.Machine, _sender.Id);
        SendChunk(chunk, 0);
        wanted.Held.SetResult(new HeldMessage(this, _lastArrival, chunk));
        return true;
    }
}
