// A bounded queue. When it is full, new notices are dropped and their range is recorded as a gap. The gap is delivered in their place:
// after the notices already queued and before any later ones.
//
// All queues of a feed share their notices. A limit on the bytes of each would multiply by their number, because subscribers stall at
// different times. So a queue drops a notice once enough later ones were published: all queues together then hold only the newest notices.

using SimGraph.Runtime.Concurrency;

namespace SimGraph.Query;

/// <summary>Carries notices from the publisher to one subscriber's task. Thread-safe, with a single reader.</summary>
internal sealed class ChangeQueue(int capacity, long bytesMax)
{
    private readonly object _gate = new();
    private readonly Queue<ChangeNotice> _notices = new();

    // For each queued notice, the bytes that had been offered when it was queued.
    private readonly Queue<long> _offeredAt = new();
    private readonly AsyncSignal _signal = new();
    private long _offered;
    private ChangeNotice? _taken;
    private ChangeNotice? _expired;
    private ChangeNotice? _gap;
    private bool _closed;

    /// <summary>Adds a notice. Returns false if it did not fit and became part of a gap.</summary>
    public bool Add(ChangeNotice notice)
    {
        bool fits = false;
        lock (_gate)
        {
            if (_closed)
            {
                return true;
            }

            _offered += notice.Bytes;
            DropExpired();
            if (_gap is not null && _notices.Count < capacity)
            {
                Enqueue(_gap);
                _gap = null;
            }

            if (_gap is null && _notices.Count < capacity)
            {
                Enqueue(notice);
                fits = true;
            }
            else
            {
                _gap = ChangeNotice.Missed(_gap?.First ?? notice.First, notice.Last);
            }
        }

        _signal.Set();
        return fits;
    }

    /// <summary>Returns the notices that wait, and the one that the reader has taken last unless it is back; null when closed.</summary>
    public ChangeNotice[]? ListPending()
    {
        lock (_gate)
        {
            return _closed ? null : [.. ((ChangeNotice?[])[_taken, _expired, _gap]).OfType<ChangeNotice>(), .. _notices];
        }
    }

    /// <summary>Waits for a notice; null when closed.</summary>
    public async Task<ChangeNotice?> TakeAsync(CancellationToken cancellation)
    {
        while (true)
        {
            lock (_gate)
            {
                _taken = null;
                if (_closed)
                {
                    return null;
                }

                if (_expired is { } expired)
                {
                    _expired = null;
                    return _taken = expired;
                }

                if (_notices.TryDequeue(out ChangeNotice? notice))
                {
                    _offeredAt.Dequeue();
                    return _taken = notice;
                }

                if (_gap is { } gap)
                {
                    _gap = null;
                    return _taken = gap;
                }
            }

            await _signal.WaitAsync(cancellation);
        }
    }

    /// <summary>Discards pending notices and stops delivery. Idempotent.</summary>
    public void Close()
    {
        lock (_gate)
        {
            _closed = true;
            _notices.Clear();
            _offeredAt.Clear();
            (_taken, _gap) = (null, null);
        }

        _signal.Set();
    }

    private void Enqueue(ChangeNotice notice)
    {
        _notices.Enqueue(notice);
        _offeredAt.Enqueue(_offered);
    }

    private void DropExpired()
    {
        while (_offeredAt.TryPeek(out long offeredAt) && _offered - offeredAt > bytesMax)
        {
            _offeredAt.Dequeue();
            ChangeNotice dropped = _notices.Dequeue();
            _expired = ChangeNotice.Missed(_expired?.First ?? dropped.First, dropped.Last);
        }
    }
}
