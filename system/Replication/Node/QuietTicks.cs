// The clock of the event loop. Most ticks of a follower only advance a counter, so while the loop is idle they are counted here. The loop
// wakes for the first tick that may have an effect, or for another event, and then first passes the counted ticks to the core. A tick that
// arrives while the loop is busy is posted at once.

namespace SimGraph.Replication.Node;

/// <summary>Counts the ticks that an idle event loop may sleep through. Thread-safe.</summary>
internal sealed class QuietTicks(ReplicaInbox inbox)
{
    private readonly object _gate = new();
    private int _counted;
    private int _countedMax;

    /// <summary>A tick of the clock is due.</summary>
    public void Tick()
    {
        lock (_gate)
        {
            if (_counted < _countedMax)
            {
                _counted++;
                return;
            }
        }

        inbox.PostTick();
    }

    /// <summary>Called when the loop goes idle: it need not be woken for this many ticks.</summary>
    public void Rest(int ticksMax)
    {
        lock (_gate)
        {
            _countedMax = ticksMax;
        }
    }

    /// <summary>Called when the loop resumes: returns the ticks that it slept through.</summary>
    public int Take()
    {
        lock (_gate)
        {
            int counted = _counted;
            _counted = 0;
            _countedMax = 0;
            return counted;
        }
    }
}
