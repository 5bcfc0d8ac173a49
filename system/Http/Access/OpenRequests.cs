// A request is checked when it begins, and again whenever the tokens change while it runs. The tokens come from a function, so a change is
// noticed by polling, and before each new request: once a node has refused a token, it has also cancelled that token's requests.

using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Time;

namespace SimGraph.Http.Access;

/// <summary>Cancels the requests in progress that their tokens no longer permit. Thread-safe.</summary>
internal sealed class OpenRequests(Func<AccessTokens> tokens)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);
    private readonly object _gate = new();

    [LongLived(RetentionReason.OnePerClient)]
    private readonly LinkedList<Permit> _open = [];

    private volatile AccessTokens? _reviewed;

    private AccessTokens Current => tokens();

    /// <summary>Watches a request until the result is disposed.</summary>
    public Permit Add(string token, AccessRole needed)
    {
        var permit = new Permit(this, token, needed);
        lock (_gate)
        {
            _open.AddLast(permit.Entry);
        }

        // A review may have passed between the request's first check and this point.
        permit.Check();
        return permit;
    }

    /// <summary>Returns the tokens in force, after it has applied any change to the open requests.</summary>
    public AccessTokens Review()
    {
        AccessTokens current = Current;
        if (current == _reviewed)
        {
            return current;
        }

        Permit[] open;
        lock (_gate)
        {
            open = [.. _open];
        }

        Array.ForEach(open, static permit => permit.Check());
        _reviewed = current;
        return current;
    }

    /// <summary>Runs until it is cancelled.</summary>
    public async Task PollAsync(TimeProvider clock, CancellationToken stopping)
    {
        while (await clock.TryDelayAsync(PollInterval, stopping))
        {
            Review();
        }
    }

    /// <summary>The permission of one request.</summary>
    internal sealed class Permit : IDisposable
    {
#pragma warning disable CA2213 // The source holds no timer and no handle, and a review may still cancel it after the request has ended.
        private readonly CancellationTokenSource _revoked = new();
#pragma warning restore CA2213
        private readonly OpenRequests _owner;
        private readonly string _token;
        private readonly AccessRole _needed;

        public Permit(OpenRequests owner, string token, AccessRole needed)
        {
            (_owner, _token, _needed) = (owner, token, needed);
            Entry = new LinkedListNode<Permit>(this);
        }

        public LinkedListNode<Permit> Entry { get; }

        public CancellationToken Revoked => _revoked.Token;

        public void Check()
        {
            if (_owner.Current.Find(_token) is not { } token || token.Role < _needed)
            {
                _revoked.Cancel();
            }
        }

        public void Dispose()
        {
            lock (_owner._gate)
            {
                _owner._open.Remove(Entry);
            }
        }
    }
}
