using System.Buffers;
using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Backup.Wire;
using SimGraph.Replication.Client;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Backup.Taking;

/// <summary>A connection to a member that serves a backup. Not thread-safe, and unusable after any exception.</summary>
internal sealed class BackupSource : IAsyncDisposable
{
    /// <summary>A member answers a request for the entries after this position with its applied index alone.</summary>
    private static readonly LogPosition BeyondEveryLog = new(long.MaxValue, Term: 1);

    private readonly IPlatform _platform;
    private readonly BackupOptions _options;
    private readonly ClientConnection _connection;
    private ulong _requests;

    private BackupSource(IPlatform platform, BackupOptions options, ClientConnection connection)
    {
        _platform = platform;
        _options = options;
        _connection = connection;
    }

    public NetworkAddress Address => _connection.Address;

    /// <summary>Whether <see cref="SourceCheck"/> has shown on this connection that the backup's end is in the member's history.</summary>
    public bool HasSameHistory { get; set; }

    public static async Task<BackupSource> ConnectAsync(
        IPlatform platform, BackupOptions options, NetworkAddress address, CancellationToken cancellationToken)
    {
        var hello = new HandshakeRequest(HandshakeRequest.CurrentVersion, HandshakeRole.Client, From: 0, To: 0, options.ClusterId);
        var limits = new DialLimits(options.ConnectLimit, options.HandshakeLimit, options.FramePayloadMax);
        try
        {
            DialledConnection dialled = await DialledConnection.DialAsync(platform, address, hello, limits, cancellationToken);
            return new BackupSource(
                platform, options,
                new ClientConnection(dialled, address, new FrameWriter(), platform.Clock.Elapsed(), ageTimeout: TimeSpan.MaxValue));
        }
        catch (HandshakeRefusedException exception) when (exception.IsDenied)
        {
            // All members have the same tokens, so neither another member nor waiting helps.
            throw new BackupException(exception.Message, exception);
        }
        catch (Exception exception) when (ConnectionFailure.IsExpected(exception))
        {
            throw new SourceFailedException(exception.Message, exception);
        }
    }

    /// <summary>Makes the member freeze its state for this connection.</summary>
    /// <exception cref="SourceFailedException">The member refused or did not respond.</exception>
    public Task<FrozenAnswer> FreezeAsync(CancellationToken cancellationToken) =>
        RequestAsync(new BackupRequest(BackupAction.Freeze), static body => FrozenAnswer.Decode(body.Span), cancellationToken);

    /// <summary>Reads the next chunk of the frozen state.</summary>
    /// <exception cref="SourceFailedException">The member did not send the chunk.</exception>
    public async Task<ChunkAnswer> ReadChunkAsync(uint number, CancellationToken cancellationToken)
    {
        ChunkAnswer chunk = await RequestAsync(
            new BackupRequest(BackupAction.Chunk, number), static body => ChunkAnswer.Decode(body), cancellationToken);
        return chunk.Number == number ? chunk
            : throw new SourceFailedException($"{Address} sent chunk {chunk.Number} instead of chunk {number}");
    }

    /// <summary>Reads committed entries after a position.</summary>
    /// <exception cref="BackupException">The member has another entry at that position.</exception>
    /// <exception cref="SourceFailedException">The member refused or did not respond.</exception>
    public Task<EntriesAnswer> ReadEntriesAsync(LogPosition previous, CancellationToken cancellationToken) =>
        RequestAsync(
            new BackupRequest(BackupAction.Entries, Previous: previous), body => RequireSameHistory(body, previous), cancellationToken);

    /// <summary>
    /// Acts as <see cref="ReadEntriesAsync"/>. If the answer leaves out newer entries, it gets the digest of its last one, provided that
    /// the member knows it. Without a digest at its end, a backup could be continued only after a test restore.
    /// </summary>
    public async Task<(EntriesAnswer Answer, ulong Applied)> ReadWithDigestAsync(LogPosition previous, CancellationToken cancellationToken)
    {
        EntriesAnswer answer = await ReadEntriesAsync(previous, cancellationToken);
        if (answer.Entries is not [.., var last] || last.Index == answer.Applied.Index)
        {
            return (answer, answer.Applied.Index);
        }

        HistoryPosition known = await RecallAsync(last.Index, cancellationToken);
        return (answer with { Applied = known.Position, Digest = known.Digest!.Value }, answer.Applied.Index);
    }

    /// <summary>The last entry that the member has applied.</summary>
    /// <exception cref="SourceFailedException">The member refused or did not respond.</exception>
    public async Task<LogPosition> ReadAppliedAsync(CancellationToken cancellationToken) =>
        (await ReadEntriesAsync(BeyondEveryLog, cancellationToken)).Applied;

    /// <summary>The last entry that the member can contribute to a backup of its whole log.</summary>
    /// <exception cref="SourceFailedException">The member refused or did not respond.</exception>
    public async Task<LogPosition> ReadLogEndAsync(CancellationToken cancellationToken) =>
        (await ReadWholeLogAsync(BeyondEveryLog, cancellationToken)).Applied;

    /// <summary>Reads entries after a position, committed or not. Only a member without a leader sends any.</summary>
    /// <exception cref="SourceFailedException">The member refused or did not respond.</exception>
    public Task<EntriesAnswer> ReadWholeLogAsync(LogPosition previous, CancellationToken cancellationToken) =>
        RequestAsync(BackupRequest.ForWholeLogAfter(previous), body => EntriesAnswer.Decode(body, previous), cancellationToken);

    /// <summary>Asks a linearizable query. Only a leader with a majority answers, once it has applied all that is committed.</summary>
    /// <returns>Null if the member has answered it; otherwise the address of its leader.</returns>
    /// <exception cref="SourceFailedException">The member knows no leader, refused or did not respond.</exception>
    public Task<NetworkAddress?> ConfirmLeadershipAsync(CancellationToken cancellationToken)
    {
        var query = new ArrayBufferWriter<byte>();
        new CountNodes().Encode(query);
        return RequestAsync<NetworkAddress?>(
            RequestKind.Query, query.WrittenMemory, waitsIfBusy: true,
            response => response.Status == ResponseStatus.Done ? null
                : LeaderHint.Decode(response.Body.Span) ?? throw NotCurrent("it knows no leader"),
            cancellationToken);
    }

    public SourceFailedException NotCurrent(string reason) =>
        new($"{Address} may lack acknowledged writes, because {reason} (--stale accepts that)");

    /// <summary>The member's position and digest at an index, or its newest ones if it does not know those.</summary>
    /// <exception cref="SourceFailedException">The member refused or did not respond.</exception>
    public async Task<HistoryPosition> RecallAsync(ulong index, CancellationToken cancellationToken)
    {
        var request = BackupRequest.ForDigestAt(index);
        EntriesAnswer answer = await RequestAsync(request, body => EntriesAnswer.Decode(body, request.Previous), cancellationToken);
        return new HistoryPosition(Cluster: null, answer.Applied, answer.Digest);
    }

    /// <summary>Releases the frozen state, if there is one.</summary>
    /// <returns>The UID of the member's cluster; the default value if the member does not report one.</returns>
    /// <exception cref="SourceFailedException">The member refused or did not respond.</exception>
    public Task<ClusterUid> ReleaseAsync(CancellationToken cancellationToken) =>
        RequestAsync(new BackupRequest(BackupAction.Release), static body => ReleaseAnswer.Decode(body.Span).Cluster, cancellationToken);

    public async ValueTask DisposeAsync() => await _connection.CloseAsync();

    private EntriesAnswer RequireSameHistory(ReadOnlyMemory<byte> body, LogPosition previous)
    {
        var answer = EntriesAnswer.Decode(body, previous);
        return answer.Outcome != EntriesOutcome.AnotherHistory ? answer
            : throw new BackupException(
                $"{Address} has another entry at {previous.Index} than the backup, which ends with entry {previous}: it is not the "
                    + "cluster that the backup is from");
    }

    // Any member can begin a new copy. But only this one can continue it, and only this one keeps its log for the backup.
    private Task<TAnswer> RequestAsync<TAnswer>(
        BackupRequest request, Func<ReadOnlyMemory<byte>, TAnswer> decode, CancellationToken cancellationToken) => RequestAsync(
        RequestKind.Backup, request.Encode(), waitsIfBusy: request.Action != BackupAction.Freeze, response => decode(response.Body),
        cancellationToken);

    private async Task<TAnswer> RequestAsync<TAnswer>(
        RequestKind kind, ReadOnlyMemory<byte> body, bool waitsIfBusy, Func<ClientResponse, TAnswer> decode,
        CancellationToken cancellationToken)
    {
        using var deadline = Deadline.After(_platform.Clock, _options.RequestLimit, cancellationToken);
        string? busy = null;
        try
        {
            ClientResponse response = await _connection.AskAsync(new ClientRequest(++_requests, kind, body), deadline.Token);
            TimeSpan delay = _options.RetryDelayMin;
            while (response.Status == ResponseStatus.Busy && waitsIfBusy)
            {
                busy = Encoding.UTF8.GetString(response.Body.Span);
                await _platform.Clock.DelayAsync(delay, deadline.Token);
                delay = delay * 2 < _options.RetryDelayMax ? delay * 2 : _options.RetryDelayMax;
                response = await _connection.AskAsync(new ClientRequest(++_requests, kind, body), deadline.Token);
            }

            return response.Status == ResponseStatus.Done || (response.Status == ResponseStatus.NotLeader && kind == RequestKind.Query)
                ? decode(response)
                : throw new SourceFailedException($"{Address}: {Encoding.UTF8.GetString(response.Body.Span)}");
        }
        catch (OperationCanceledException) when (deadline.Expired)
        {
            throw new SourceFailedException($"{Address} did not answer within {_options.RequestLimit.TotalSeconds:0.###} s"
                + (busy is null ? string.Empty : $"; earlier, it was busy: {busy}"));
        }
        catch (Exception exception) when (ConnectionFailure.IsExpected(exception))
        {
            throw new SourceFailedException(exception.Message, exception);
        }
    }
}
