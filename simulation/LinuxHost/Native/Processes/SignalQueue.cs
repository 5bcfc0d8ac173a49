namespace SimGraph.Hosting.Native.Processes;

/// <summary>The pending signals of a thread or a process. Only real-time signals are queued more than once.</summary>
internal sealed class SignalQueue
{
    private const int QueuedMax = 1024;

    private readonly List<SignalInfo> _queued = [];

    public ulong Set { get; private set; }

    public void Add(SignalInfo info)
    {
        if (!Signals.Has(Set, info.Signal) || (info.Signal >= Signals.FirstRealTime && _queued.Count < QueuedMax))
        {
            _queued.Add(info);
            Set |= Signals.Bit(info.Signal);
        }
    }

    /// <summary>Takes the pending signal of the set that has the lowest number.</summary>
    public bool TryTake(ulong set, out SignalInfo info)
    {
        info = default;
        if ((Set & set) == 0)
        {
            return false;
        }

        int signal = Signals.First(Set & set);
        info = _queued.Find(queued => queued.Signal == signal);
        _queued.Remove(info);
        Set &= _queued.Exists(queued => queued.Signal == signal) ? Set : ~Signals.Bit(signal);
        return true;
    }

    public void Remove(ulong set)
    {
        _queued.RemoveAll(queued => Signals.Has(set, queued.Signal));
        Set &= ~set;
    }
}
