using System.Collections.Immutable;
using SimGraph.Http;
using SimGraph.Http.Access;
using SimGraph.Http.Prometheus;
using SimGraph.Query;
using SimGraph.Replication.Access;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Production.Tls;
using SimGraph.Runtime.Tasks;
using SimGraph.Server.Telemetry;
using SimGraph.Storage.Audit;

namespace SimGraph.Server.Http;

/// <summary>Hosts HTTP for a node or a read replica: the service, its port and the metrics.</summary>
internal sealed class HttpHost : IAsyncDisposable
{
    private readonly HttpFrontOptions _http;
    private readonly ProductionPlatform _platform;
    private readonly RequestMetrics _metrics;
    private readonly MetricsPage _page;
    private readonly AsyncLock _stopTurn = new();
    private TokenFile? _tokens;
    private AuditLog? _audit;
    private HttpService? _service;
    private HttpFront? _front;

    private HttpHost(HttpFrontOptions http, ProductionPlatform platform, ProcessTelemetry telemetry)
    {
        _http = http;
        _platform = platform;
        _metrics = telemetry.Requests;
        _page = new MetricsPage(telemetry.Meter);
    }

    private Func<AccessTokens>? Tokens => _tokens is { } tokens ? () => tokens.Current : null;

    /// <summary>Opens the port of a node that has not started yet, and protects the node's own port in the same way.</summary>
    /// <exception cref="IOException">The address is in use, or the token file cannot be read.</exception>
    /// <exception cref="FormatException">The token file is invalid.</exception>
    /// <exception cref="AuditCorruptException">The audit log is damaged.</exception>
    /// <exception cref="AuditException">The disk failed.</exception>
    public static Task<HttpHost> OpenAsync(
        HttpFrontOptions http, ProductionPlatform platform, ProcessTelemetry telemetry, ReplicaNode node, ChangeFeed changes,
        ReplicaOptions options, MemberKey key) =>
        new HttpHost(http, platform, telemetry).OpenAsync(host => host.ServiceOf(node, changes, options, key));

    /// <summary>Opens the port of a read replica.</summary>
    /// <exception cref="IOException">The address is in use, or the token file cannot be read.</exception>
    /// <exception cref="FormatException">The token file is invalid.</exception>
    public static Task<HttpHost> OpenAsync(
        HttpFrontOptions http, ProductionPlatform platform, ProcessTelemetry telemetry, ReadReplica replica, ChangeFeed changes) =>
        new HttpHost(http, platform, telemetry).OpenAsync(host => host.ServiceOf(replica, changes));

    /// <summary>Drains the requests, with a timeout, and closes the port. Idempotent.</summary>
    public async Task StopAsync()
    {
        // A second caller must not return while the first is still closing the port.
        using AsyncLock.Holder turn = await _stopTurn.EnterAsync(CancellationToken.None);
        if (_service is not null)
        {
            await _service.StopAsync();
        }

        if (_front is { } front)
        {
            _front = null;
            await front.DisposeAsync();
        }

        if (_audit is not null)
        {
            await _audit.StopAsync();
        }

        if (_tokens is not null)
        {
            await _tokens.StopAsync();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _page.Dispose();
    }

    private async Task<HttpHost> OpenAsync(Func<HttpHost, HttpService> makeService)
    {
        try
        {
            _tokens = _http.TokensPath is { } path ? await TokenPath.OpenAsync(_platform, path) : null;
            var audit = new AuditOptions { HasWitness = true };
            _audit = _http.IsAudited ? await AuditLog.OpenAsync(
                _platform, new TaskScope(_platform.Tasks, "server"), audit, CancellationToken.None) : null;
            _service = makeService(this);
            _front = await HttpFront.OpenAsync(
                _http.Address, _platform.Network as TlsNetwork, _service, _tokens is not null, _platform.Logging);
            return this;
        }
        catch
        {
            await DisposeAsync();
            throw;
        }
    }

    private HttpService ServiceOf(ReplicaNode node, ChangeFeed changes, ReplicaOptions options, MemberKey key)
    {
        var parts = new HttpParts(node, changes)
        {
            Audit = _audit,
            Tokens = Tokens,
            LiveTasks = _platform.Pool.SnapshotAlive,
            Metrics = _metrics,
            MetricsPage = _page,
        };
        string? member = options.Members.GetValueOrDefault(options.Self).Host;
        ImmutableArray<string>? names = HostNames(options.ListenAddress?.Host, options.AdvertisedAddress?.Host, member);
        var http = new HttpOptions { Cluster = NodeArguments.OwnCluster(options), HostNames = names };
        return new HttpService(NodePortGuard.Protect(_platform, parts, key), parts, MemoryShares.OfProcess().Fit(http));
    }

    private HttpService ServiceOf(ReadReplica replica, ChangeFeed changes)
    {
        var parts = new FollowerParts(replica, changes)
        {
            Tokens = Tokens,
            LiveTasks = _platform.Pool.SnapshotAlive,
            Metrics = _metrics,
            MetricsPage = _page,
        };
        return new HttpService(_platform, parts, MemoryShares.OfProcess().Fit(new HttpOptions { Cluster = null, HostNames = HostNames() }));
    }

    /// <summary>Returns null under TLS, where the certificate proves the name.</summary>
    private ImmutableArray<string>? HostNames(params ReadOnlySpan<string?> own) => _platform.Network is TlsNetwork
        ? null : [_http.Address.Host, .. own.ToArray().OfType<string>(), .. _http.HostNames];
}
