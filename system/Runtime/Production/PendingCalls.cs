namespace SimGraph.Runtime.Production;

/// <summary>The calls of a disk that have not returned, so that a disk that hangs can be named. Thread-safe.</summary>
internal sealed class PendingCalls
{
    private readonly object _gate = new();
    private readonly List<Call> _calls = [];
    private long _begun;

    /// <summary>The call that has been waiting longest; null if there is none.</summary>
    public Call? Oldest
    {
        get
        {
            lock (_gate)
            {
                return _calls.Count > 0 ? _calls[0] : null;
            }
        }
    }

    /// <summary>Counts a call until the result is disposed.</summary>
    public Call Begin(string path)
    {
        lock (_gate)
        {
            _calls.Add(new Call(this, ++_begun, path));
            return _calls[^1];
        }
    }

    internal readonly record struct Call(PendingCalls Owner, long Number, string Path) : IDisposable
    {
        public void Dispose()
        {
            lock (Owner._gate)
            {
                Owner._calls.Remove(this);
            }
        }
    }
}
