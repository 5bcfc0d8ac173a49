using SimGraph.Runtime.Concurrency;

namespace SimGraph.Http;

/// <summary>Counts and bounds the requests in progress, and lets shutdown wait for them. Thread-safe.</summary>
internal sealed class RequestGate(int requestsMax)
{
    private readonly object _gate = new();
    private readonly EndSignal _drained = new();
    private int _count;
    private bool _isClosed;

    /// <summary>True once new requests are refused.</summary>
    public bool IsClosed
    {
        get
        {
            lock (_gate)
            {
                return _isClosed;
            }
        }
    }

    public int Count
    {
        get
        {
            lock (_gate)
            {
                return _count;
            }
        }
    }

    public void Enter()
    {
        lock (_gate)
        {
            if (_isClosed)
            {
                throw HttpProblemException.Stopping();
            }

            if (_count == requestsMax)
            {
                throw new HttpProblemException(503, "busy", $"{requestsMax} requests are in progress: try again, or ask another node");
            }

            _count++;
        }
    }

    public void Leave()
    {
        bool isLast;
        lock (_gate)
        {
            isLast = --_count == 0 && _isClosed;
        }

        if (isLast)
        {
            _drained.Set();
        }
    }

    /// <summary>Refuses new requests and waits for those in progress; returns false on timeout. May be called again.</summary>
    public Task<bool> CloseAsync(TimeProvider clock, TimeSpan timeout)
    {
        bool isEmpty;
        lock (_gate)
        {
            _isClosed = true;
            isEmpty = _count == 0;
        }

        if (isEmpty)
        {
            _drained.Set();
        }

        return _drained.WaitAsync(clock, timeout);
    }
}
