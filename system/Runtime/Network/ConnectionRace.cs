// Connects to a name that resolves to several hosts. The hosts are tried in turn, each with a short head start over the next, and the first
// connection wins (RFC 8305, "Happy Eyeballs"). A dead or silent host therefore costs a quarter of a second instead of the caller's entire
// timeout. The real and the simulated network share this code, so simulated runs test it.

using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;

namespace SimGraph.Runtime.Network;

/// <summary>Connects to a name, tolerating the failure of some of its hosts.</summary>
internal sealed class ConnectionRace
{
    private static readonly TimeSpan HeadStart = TimeSpan.FromMilliseconds(250);

    private readonly TimeProvider _clock;
    private readonly NetworkAddress _address;
    private readonly Func<string, CancellationToken, ValueTask<IConnection>> _connect;
    private readonly object _gate = new();
    private readonly AsyncSignal _attemptEnded = new();
    private readonly List<NetworkException> _failures = [];
    private volatile IConnection? _winner;
    private int _running;

    private ConnectionRace(TimeProvider clock, NetworkAddress address, Func<string, CancellationToken, ValueTask<IConnection>> connect)
    {
        _clock = clock;
        _address = address;
        _connect = connect;
    }

    private bool IsDecided
    {
        get
        {
            lock (_gate)
            {
                return _winner is not null || _running == 0;
            }
        }
    }

    /// <summary>Resolves the name and connects to one of its hosts. Leaves nothing open except the returned connection.</summary>
    /// <param name="names">Resolves the name.</param>
    /// <param name="clock">Measures the head starts.</param>
    /// <param name="address">The address to connect to.</param>
    /// <param name="connect">Connects to one host. Must leave nothing open if it is cancelled.</param>
    /// <param name="cancellationToken">Cancels the connection attempts.</param>
    /// <exception cref="NetworkException">The name does not resolve, or no host accepted the connection.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    public static async ValueTask<IConnection> ConnectAsync(
        INameResolver names,
        TimeProvider clock,
        NetworkAddress address,
        Func<string, CancellationToken, ValueTask<IConnection>> connect,
        CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(names);
        ArgumentNullException.ThrowIfNull(connect);
        IReadOnlyList<string> hosts;
        try
        {
            hosts = await names.ResolveAsync(address.Host, cancellationToken);
        }
        catch (NetworkException failure)
        {
            throw new NetworkException(failure.Error, $"connect to {address}: {failure.Message}", failure);
        }

        return hosts.Count == 1
            ? await connect(hosts[0], cancellationToken)
            : await new ConnectionRace(clock, address, connect).RunAsync(InTurn(hosts), cancellationToken);
    }

    /// <summary>Orders the hosts by alternating IPv6 and IPv4, because often an entire address family is broken.</summary>
    internal static IReadOnlyList<string> InTurn(IReadOnlyList<string> hosts)
    {
        var second = new Queue<string>(hosts.Where(static host => !host.Contains(':', StringComparison.Ordinal)));
        var order = new List<string>(hosts.Count);
        foreach (string host in hosts.Where(static host => host.Contains(':', StringComparison.Ordinal)))
        {
            order.Add(host);
            if (second.TryDequeue(out string? other))
            {
                order.Add(other);
            }
        }

        order.AddRange(second);
        return order;
    }

    private async Task<IConnection> RunAsync(IReadOnlyList<string> hosts, CancellationToken cancellationToken)
    {
        using var decided = new CancellationTokenSource();
        using var linked = new LinkedCancellation(cancellationToken, decided.Token);
        var attempts = new List<Task>(hosts.Count);
        try
        {
            try
            {
                await TryInTurnAsync(hosts, attempts, linked.Token);
            }
            finally
            {
                decided.Cancel();
                await Join.AllAsync(attempts);
            }
        }
        catch
        {
            if (_winner is { } late)
            {
                await late.DisposeAsync();
            }

            throw;
        }

        if (_winner is null)
        {
            // Another thread may have cancelled all attempts between two waits, and then none has a failure to report.
            cancellationToken.ThrowIfCancellationRequested();
            throw Failure();
        }

        return _winner;
    }

    private async Task TryInTurnAsync(IReadOnlyList<string> hosts, List<Task> attempts, CancellationToken cancellationToken)
    {
        foreach (string host in hosts)
        {
            lock (_gate)
            {
                _running++;
            }

            attempts.Add(AttemptAsync(host, cancellationToken));
            using var headStart = Deadline.After(_clock, HeadStart, cancellationToken);
            try
            {
                await _attemptEnded.WaitAsync(headStart.Token);
            }
            catch (OperationCanceledException) when (headStart.Expired)
            {
                // No answer yet, so the next host is tried concurrently.
            }

            if (_winner is not null)
            {
                return;
            }
        }

        while (!IsDecided)
        {
            await _attemptEnded.WaitAsync(cancellationToken);
        }
    }

    private async Task AttemptAsync(string host, CancellationToken cancellationToken)
    {
        IConnection? surplus = null;
        try
        {
            IConnection connection = await _connect(host, cancellationToken);
            lock (_gate)
            {
                surplus = _winner is null ? null : connection;
                _winner ??= connection;
            }
        }
        catch (NetworkException failure)
        {
            lock (_gate)
            {
                _failures.Add(failure);
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // Another host was faster, or the caller cancelled.
        }
        finally
        {
            if (surplus is not null)
            {
                await surplus.DisposeAsync();
            }

            lock (_gate)
            {
                _running--;
            }

            _attemptEnded.Set();
        }
    }

    /// <summary>Prefers a refusal as the cause, because it is the most informative: the host is up but not listening.</summary>
    private NetworkException Failure()
    {
        NetworkException cause = _failures.Find(static failure => failure.Error == NetworkError.Refused) ?? _failures[0];
        return new NetworkException(
            cause.Error, $"connect to {_address}: none of its {_failures.Count} hosts accepted the connection; {cause.Message}", cause);
    }
}
