using SimGraph.Runtime.Concurrency;

namespace SimGraph.Http;

/// <summary>Counts and bounds the requests in progress, and lets shutdown wait for them. Thread-safe.</summary>
/// <remarks>Endless streams are counted separately. Otherwise idle subscribers could exclude all other requests forever.</remarks>
internal sealed class RequestGate(int requestsMax)
{
    private readonly object _gate = new();
    private readonly EndSignal _drained = new();
    private int _count;
    private int _endless;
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

    public void Enter(bool isEndless)
    {
        lock (_gate)
        {
            if (_isClosed)
            {
                throw HttpProblemException.Stopping();
            }

            (int taken, string kind) = isEndless ? (_endless, "change streams") : (_count - _endless, "requests");
            if (taken == requestsMax)
            {
                throw new HttpProblemException(503, "busy", $"{requestsMax} {kind} are in progress: try again, or ask another node");
            }

            _count++;
            _endless += isEndless ? 1 : 0;
        }
    }

    public void Leave(bool isEndless)
    {
        bool isLast;
        lock (_gate)
        {
            _endless -= isEndless ? 1 : 0;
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
