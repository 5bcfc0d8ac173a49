// Finds the leader and gets one request answered by it, over one connection, with retries, back-off and leader hints. A retry sends the
// same bytes. The layer above makes that safe: reads change nothing, and writes carry a session and a request number.
//
// Concurrency model: one caller at a time, enforced by the client's lock. The class starts no tasks.

using System.Runtime.CompilerServices;
using System.Text;
using SimGraph.Replication.Backup.Wire;
using SimGraph.Replication.Peers;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Pooling;
using SimGraph.Runtime.Time;

namespace SimGraph.Replication.Client;

/// <summary>Sends requests to the current leader of a cluster. Not thread-safe.</summary>
internal sealed class ClusterCaller
{
    private readonly IPlatform _platform;
    private readonly ClientOptions _options;
    private readonly Random _jitter;
    private readonly Random _ages;
    private readonly MemberList _members;
    private readonly FrameWriter _writer = new();
    private readonly SharedConnections? _shared;
    private readonly ClusterBinding _binding;
    private IClientConnection? _connection;
    private NetworkAddress? _hint;
    private NetworkAddress? _reconnectTo;
    private NetworkAddress? _contacted;
    private bool _isRoundRobinAttempt;
    private bool _wasServed;
    private ulong _requests = ClientRequest.IndexWanted;

    public ClusterCaller(IPlatform platform, ClientOptions options, ClusterBinding? binding = null, SharedConnections? shared = null)
    {
        _binding = binding ?? new ClusterBinding(options);
        _shared = shared;
        _platform = platform;
        _options = options;
        _jitter = platform.Random.Get("client.backoff");
        _ages = platform.Random.Get("client.connection-age");
        _members = new MemberList(platform, options, _jitter);
    }

    /// <summary>The node that answered last; 0 if the connection to it has ended or is shared.</summary>
    public int AnsweredBy => (_connection as ClientConnection)?.Node ?? 0;

    /// <summary>Retries until the request is done, or accepted if its kind needs no more, and returns the response.</summary>
    /// <exception cref="RequestRefusedException">No node will ever serve the request.</exception>
    /// <exception cref="TimeoutException">The operation timed out.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    public async Task<ClientResponse> CallAsync(
        RequestKind kind, ReadOnlyMemory<byte> body, Attempts attempts, CancellationToken cancellationToken) =>
        (await TryCallAsync(kind, body, attempts, cancellationToken)).GetOrThrow();

    /// <summary>Acts as <see cref="CallAsync"/>, but returns the timeout and cancellation instead of throwing them.</summary>
    [AsyncMethodBuilder(typeof(PooledBuilder<>))]
    public async ValueTask<Fallible<ClientResponse>> TryCallAsync(
        RequestKind kind, ReadOnlyMemory<byte> body, Attempts attempts, CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            _shared?.ThrowIfStopped();
            if (TimeLeft(attempts) <= TimeSpan.Zero)
            {
                string failure = attempts.LastFailure ?? "none, it timed out before the first attempt";
                return new TimeoutException($"not done within {_options.OperationLimit.TotalSeconds:0.###} s; last failure: {failure}");
            }

            if (attempts.MayBeApplied && IsCommand(kind))
            {
                _platform.Probes.Reachable("client.retried-write");
            }

            Fallible<ClientResponse?> answer = default;
            try
            {
                answer = await TryOnceAsync(kind, body, attempts, cancellationToken);
            }
            finally
            {
                // Count cancelled attempts too, so that a caller with short timeouts still triggers rediscovery eventually.
                _members.Tried(isServed: answer.Value is not null);
            }

            if (answer.Failure is { } cancelled)
            {
                return cancelled;
            }

            if (answer.Value is { } done)
            {
                return done;
            }

            if (!await PauseAsync(attempts, cancellationToken))
            {
                return CancelledWait.By(cancellationToken);
            }
        }

        return new OperationCanceledException(cancellationToken);
    }

    /// <summary>Closes the connection.</summary>
    public async Task CloseAsync()
    {
        if (_connection is { } connection)
        {
            _connection = null;
            await connection.CloseAsync();
        }
    }

    // Returns null if another attempt is needed, and a failure if the caller has cancelled.
    [AsyncMethodBuilder(typeof(PooledBuilder<>))]
    private async ValueTask<Fallible<ClientResponse?>> TryOnceAsync(
        RequestKind kind, ReadOnlyMemory<byte> body, Attempts attempts, CancellationToken cancellationToken)
    {
        bool sent = false;
        bool answered = false;
        bool isReusable = false;
        try
        {
            await RetireAsync();
            Fallible<IClientConnection> connected =
                _connection is null ? await ConnectAsync(attempts, cancellationToken) : new(_connection);
            if (connected.Failure is not null)
            {
                return HandleFailure(connected.Failure, attempts, cancellationToken);
            }

            IClientConnection connection = _connection = connected.Value;
            if (!attempts.Founds && _binding.Refuse(connection) is { } refusal)
            {
                return HandleFailure(refusal, attempts, cancellationToken);
            }

            // The caller may have cancelled since the connection was opened. A shared one would send the request all the same.
            TimeSpan left = TimeLeft(attempts);
            if (left <= TimeSpan.Zero || cancellationToken.IsCancellationRequested)
            {
                isReusable = true;
                return cancellationToken.IsCancellationRequested ? CancelledWait.By(cancellationToken) : default(Fallible<ClientResponse?>);
            }

            using var deadline = Deadline.After(
                _platform.Clock, left < _options.RequestLimit ? left : _options.RequestLimit, cancellationToken);
            (sent, _wasServed) = (true, false);
            Fallible<ClientResponse> response = await connection.TryAskAsync(new ClientRequest(++_requests, kind, body), deadline.Token);
            if (attempts.NeedsIndex && response.Value is { Status: ResponseStatus.Done, Index: 0 } done)
            {
                response = await AddIndexAsync(connection, done, deadline.Token);
            }

            if (response.Failure is not null)
            {
                return HandleFailure(response.Failure, attempts, cancellationToken);
            }

            answered = true;
            connection.Touch(_platform.Clock.Elapsed());
            _members.Mark(connection.Address, isSilent: false);
            attempts.Refusals = 0;
            _wasServed = response.Value.Status is ResponseStatus.Done or ResponseStatus.Busy;
            ClientResponse? answer = await HandleResponseAsync(kind, response.Value, connection, attempts);
            isReusable = true;
            return answer;
        }
        catch (Exception exception) when (exception is OperationCanceledException || ConnectionFailure.IsExpected(exception))
        {
            return HandleFailure(exception, attempts, cancellationToken);
        }
        finally
        {
            if (sent && !answered)
            {
                attempts.MayBeApplied = true;
            }

            if (!isReusable)
            {
                await CloseAsync();
            }
        }
    }

    // An older node names no index. It has applied at least that entry, as the same connection shows, and it tells that to a backup.
    private async Task<Fallible<ClientResponse>> AddIndexAsync(
        IClientConnection connection, ClientResponse done, CancellationToken cancellationToken)
    {
        Fallible<ClientResponse> asked = await connection.TryAskAsync(
            new ClientRequest(++_requests, RequestKind.Backup, BackupRequest.ForDigestAt(long.MaxValue).Encode()), cancellationToken);
        return asked.Failure is not null ? asked
            : asked.Value is { Status: ResponseStatus.Done, Body: var body }
            ? done with { Index = EntriesAnswer.Decode(body, previous: default).Applied.Index }
            : new NetworkException(NetworkError.Reset, $"{connection.Address} did not tell its applied index");
    }

    private Fallible<ClientResponse?> HandleFailure(Exception failure, Attempts attempts, CancellationToken cancellationToken)
    {
        // The caller's own cancellation counts too, because a caller with a short timeout gives up before the connect timeout.
        bool isSilent = failure is OperationCanceledException or TimeoutException or NetworkException { Error: NetworkError.Unreachable };
        _members.Mark(_contacted, isSilent);
        _wasServed = false;
        if (failure is not OperationCanceledException)
        {
            attempts.Note(failure);
            ThrowIfAllRefuse(failure, attempts);
        }
        else if (cancellationToken.IsCancellationRequested)
        {
            return failure;
        }
        else
        {
            attempts.LastFailure = $"{_connection?.Address.ToString() ?? "a member"} did not answer in time"
                + (attempts.LastBusy is { } busy ? $"; earlier, {busy}" : string.Empty);
        }

        return default;
    }

    // Called between two requests, so no response is outstanding.
    private async Task RetireAsync()
    {
        if (_connection is { } connection && connection.IsDue(_platform.Clock.Elapsed(), _options.ConnectionIdleLimit))
        {
            _platform.Probes.Reachable("client.connection-retired");
            _reconnectTo = connection.Address;
            await CloseAsync();
        }
    }

    private void ThrowIfAllRefuse(Exception exception, Attempts attempts)
    {
        // Only refusals in a round through the list count: a hinted or previous address may belong to another cluster by now.
        bool memberRefuses = _isRoundRobinAttempt && exception is HandshakeRefusedException { IsFinal: true };
        attempts.Refusals = memberRefuses ? attempts.Refusals + 1 : 0;
        if (attempts.Refusals > 0 && attempts.Refusals >= _members.Count)
        {
            throw new RequestRefusedException($"no member accepts a client of cluster '{_options.ClusterId}': {exception.Message}");
        }
    }

    private TimeSpan TimeLeft(Attempts attempts) => attempts.StartedAt + _options.OperationLimit - _platform.Clock.Elapsed();

    private static bool IsCommand(RequestKind kind) =>
        kind is RequestKind.Command or (>= RequestKind.DefaultCommand and <= RequestKind.AllCommand);

    private async ValueTask<ClientResponse?> HandleResponseAsync(
        RequestKind kind, ClientResponse response, IClientConnection connection, Attempts attempts)
    {
        NetworkAddress address = connection.Address;
        switch (response.Status)
        {
            case ResponseStatus.Done:
            case ResponseStatus.Outdated when kind is RequestKind.Administration:
            case ResponseStatus.Accepted when kind is RequestKind.DefaultCommand or RequestKind.AsynchronousCommand:
                _binding.Served(connection);
                return response;
            case ResponseStatus.Accepted:
                attempts.MayBeApplied = true;
                throw new ProtocolException($"{address} only accepted a request of kind {(byte)kind}");
            case ResponseStatus.Invalid:
            case ResponseStatus.Refused:
                attempts.WasInvalid = response.Status == ResponseStatus.Invalid;
                throw new RequestRefusedException($"{address} refused the request: {Encoding.UTF8.GetString(response.Body.Span)}");
            case ResponseStatus.Busy:
                attempts.LastFailure = attempts.LastBusy = $"{address}: {Encoding.UTF8.GetString(response.Body.Span)}";
                return null;
            case ResponseStatus.OutcomeUnknown:
                attempts.MayBeApplied = true;
                attempts.LastFailure = $"{address} lost its leadership or stopped before the outcome was known";
                _hint = LeaderHint.Decode(response.Body.Span);
                break;
            case ResponseStatus.NotLeader:
                attempts.LastFailure = $"{address} is not the leader";
                _hint = LeaderHint.Decode(response.Body.Span);
                break;
            default:
                attempts.LastFailure = $"{address} is stopping";
                break;
        }

        await CloseAsync();
        return null;
    }

    private async Task<Fallible<IClientConnection>> ConnectAsync(Attempts attempts, CancellationToken cancellationToken)
    {
        // The last back-off may have used up the remaining time.
        TimeSpan left = TimeLeft(attempts);
        using var deadline = Deadline.After(_platform.Clock, left > TimeSpan.Zero ? left : TimeSpan.FromTicks(1), cancellationToken);
        _isRoundRobinAttempt = _reconnectTo is null && _hint is null;
        _contacted = null;
        NetworkAddress address = await NextAddressAsync(deadline.Token);
        _contacted = address;
        if (_shared is not null)
        {
            return await _shared.ConnectAsync(address, deadline.Token);
        }

        Fallible<DialledConnection> dialled = await ClientConnection.TryDialAsync(_platform, _options, address, deadline.Token);
        return dialled.Failure ?? new Fallible<IClientConnection>(new ClientConnection(
            dialled.Value, address, _writer, _platform.Clock.Elapsed(), ConnectionAge.Draw(_options.ConnectionAgeLimit, _ages)));
    }

    private async Task<NetworkAddress> NextAddressAsync(CancellationToken cancellationToken)
    {
        if (_reconnectTo is { } again)
        {
            _reconnectTo = null;
            return again;
        }

        if (_hint is { } hint)
        {
            _hint = null;
            _platform.Probes.Reachable("client.followed-leader-hint");
            return hint;
        }

        _platform.Probes.Always(!_wasServed, "client.stays-with-member-that-answers");
        await _members.RefreshAsync(cancellationToken);
        return _members.Next();
    }

    // Returns false if the wait was cancelled.
    private async Task<bool> PauseAsync(Attempts attempts, CancellationToken cancellationToken)
    {
        // A hint is followed at once, but two nodes that point at each other must not cause a tight loop.
        if (_hint is not null && attempts.HintsFollowed < _members.Count)
        {
            attempts.HintsFollowed++;
            return true;
        }

        attempts.HintsFollowed = 0;
        _options.Waiting?.Report(attempts.LastFailure ?? "the connection ended");
        TimeSpan delay = _options.RetryDelayMin * (1 << Math.Min(attempts.Failed++, 16));
        if (delay > _options.RetryDelayMax)
        {
            delay = _options.RetryDelayMax;
        }

        delay *= 0.5 + (0.5 * _jitter.NextDouble());
        TimeSpan left = TimeLeft(attempts);
        return left <= TimeSpan.Zero || await _platform.Clock.TryDelayAsync(delay < left ? delay : left, cancellationToken);
    }
}
