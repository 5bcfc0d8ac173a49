namespace SimGraph.Simulation.Disk;

/// <content>The faults that a scenario requests, and their healing.</content>
public sealed partial class SimulatedDisk
{
    /// <summary>Injects the fault into the next operations that are eligible for it.</summary>
    public void FailNext(DiskFaultKind kind, int count = 1) => _requests.AddNext(kind, count);

    /// <summary>Injects the fault into the <paramref name="nth"/> eligible operation, counted from the start of the run.</summary>
    public void FailAt(DiskFaultKind kind, long nth) => _requests.SetAt(kind, nth);

    /// <summary>Injects the fault into every eligible operation until <see cref="Heal"/> is called.</summary>
    public void FailFromNowOn(DiskFaultKind kind) => _requests.SetAlways(kind);

    /// <summary>Fails the most recently started call with an I/O error. Does nothing if no call is in flight.</summary>
    public void FailLatestCall() => _inFlight.Latest?.MustFail = true;

    /// <summary>Delays only the most recently started call. Does nothing if no call is in flight.</summary>
    public void DelayLatestCall(TimeSpan time)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(time.Ticks, nameof(time));
        if (_inFlight.Latest is { } call)
        {
            long duration = _world.Scheduler.TakeBack(call) + time.Ticks;
            call.Process!.Disturbances.NoteDelay(duration);
            _world.Scheduler.Schedule(call, duration);
            Report(DiskFaultKind.Stall, call.Path);
        }
    }

    /// <summary>Returns how many operations so far were eligible for this fault.</summary>
    public long OpportunitiesOf(DiskFaultKind kind) => _requests.OpportunitiesOf(kind);

    /// <summary>Fails every operation that needs space for the given time. Zero ends the condition.</summary>
    public void FillFor(TimeSpan time)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(time.Ticks, nameof(time));
        _fullUntilTicks = _world.Scheduler.NowTicks + time.Ticks;
        Image.IsFull = IsFull;
        if (IsFull)
        {
            Report(DiskFaultKind.Full, string.Empty);
        }
    }

    /// <summary>Stalls every operation that starts within the given time, until that time has elapsed.</summary>
    public void StallFor(TimeSpan time)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(time, TimeSpan.Zero);
        _stalls.Add(_world.Scheduler.NowTicks + time.Ticks);
        Report(DiskFaultKind.Stall, string.Empty);
    }

    /// <summary>Stalls operations on a folder and its contents for the given time. Only one folder can be stalled at a time.</summary>
    public void StallFor(TimeSpan time, string folder)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(time, TimeSpan.Zero);
        ArgumentException.ThrowIfNullOrEmpty(folder);
        _stalls.Add(_world.Scheduler.NowTicks + time.Ticks, folder);
        Report(DiskFaultKind.Stall, folder);
    }

    /// <summary>
    /// Cancels all pending fault requests, ends ongoing faults and turns off random ones. Lost and corrupted bytes are not restored.
    /// </summary>
    public void Heal()
    {
        _requests.Clear();
        _inFlight.All.ForEach(static call => call.MustFail = false);
        _fullUntilTicks = 0;
        _stalls.Clear();
        Image.IsFull = false;
        Faults = Faults.WithoutFaults();
    }

    /// <summary>Flips a bit in a file's durable bytes. Returns false if there is no such file, or the byte is not durable.</summary>
    public bool FlipBit(string path, long offset, int bit)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(offset);
        bool flipped = Image.Find(path)?.FlipBit(offset, bit) ?? false;
        if (flipped)
        {
            Report(DiskFaultKind.BitRot, path);
        }

        return flipped;
    }

    internal void StopFailing(DiskFaultKind kind) => _requests.ClearAlways(kind);

    internal void CancelNext(DiskFaultKind kind) => _requests.ClearNext(kind);

    /// <summary>Ends all stalls early. Unlike <see cref="Heal"/>, this also completes the calls that are stalled already.</summary>
    internal void EndStalls() => _stalls.End(_inFlight.InOrder(), _world.Scheduler);
}
