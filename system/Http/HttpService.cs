// The HTTP API of a node, independent of the web server: routing, limits, errors and shutdown. The server passes in each exchange and
// awaits its completion.
//
// Each request runs as a task in the service's scope, so it appears in /debug/tasks and cannot outlive StopAsync. Shutdown refuses new
// requests, gives running ones a grace period, then cancels them. A cancelled stream reports this in its last line, and a write that is
// cancelled after it was sent reports an unknown outcome. Error responses are sent outside the scope, on the server's task.
//
// Writes and element lookups go to the cluster like those of any other client, so they are linearizable on every node. Graph-wide queries
// read a snapshot of this node's state, and a ReadBarrier makes them linearizable too.

using Microsoft.Extensions.Logging;
using SimGraph.Http.Access;
using SimGraph.Http.Audit;
using SimGraph.Http.Endpoints;
using SimGraph.Http.Imports;
using SimGraph.Http.Json;
using SimGraph.Http.Monitoring;
using SimGraph.Http.Routing;
using SimGraph.Query;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Audit;
using SimGraph.Storage.Budgets;
using SimGraph.Storage.Graph;

namespace SimGraph.Http;

/// <summary>The HTTP service of a node or a read replica. Thread-safe.</summary>
#pragma warning disable CA1001 // StopAsync does the cleanup; the token source holds no timer and no handle.
public sealed class HttpService
#pragma warning restore CA1001
{
    private readonly IPlatform _platform;
    private readonly HttpOptions _options;
    private readonly ILogger _logger;
    private readonly TaskScope _scope;
    private readonly CancellationTokenSource _closing = new();
    private readonly RequestGate _gate;
    private readonly Mailbox<bool> _reads;
    private readonly ClientPool? _clients;
    private readonly RouteTable _routes;
    private readonly ForeignPages _pages;
    private readonly AccessControl _access;
    private readonly ClusterHeader _cluster;
    private readonly RequestMetrics? _metrics;
    private readonly ChangeAudit? _audit;

    /// <summary>Starts the service for a node.</summary>
    /// <param name="platform">Provides the clock, network, disk and logging.</param>
    /// <param name="parts">The components that back the service.</param>
    /// <param name="options">Validated here.</param>
    /// <exception cref="ArgumentException">An option is invalid.</exception>
    public HttpService(IPlatform platform, HttpParts parts, HttpOptions options)
        : this(platform, options, parts, parts?.Audit, service => service.RoutesOf(parts!))
    {
    }

    /// <summary>Starts the service for a read replica, which answers from its own state.</summary>
    /// <param name="platform">Provides the clock and logging.</param>
    /// <param name="parts">The components that back the service.</param>
    /// <param name="options">Validated here.</param>
    /// <exception cref="ArgumentException">An option is invalid.</exception>
    public HttpService(IPlatform platform, FollowerParts parts, HttpOptions options)
        : this(platform, options, parts, audit: null, service => service.RoutesOf(parts))
    {
    }

    private HttpService(
        IPlatform platform, HttpOptions options, ProcessParts? parts, AuditLog? audit, Func<HttpService, RouteTable> findRoutes)
    {
        ArgumentNullException.ThrowIfNull(platform);
        ArgumentNullException.ThrowIfNull(parts);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        _platform = platform;
        _options = options;
        _metrics = parts.Metrics;
        _logger = platform.Logging.CreateLogger("SimGraph.Http");
        _audit = audit is null ? null : new ChangeAudit(audit, _logger);
        _scope = new TaskScope(platform.Tasks, "http");
        _gate = new RequestGate(options.RequestsMax);
        Memory = new MemoryBudget(options.MemoryBytesMax);
        StreamMemory = new MemoryBudget(options.MemoryBytesMax / 4);
        _reads = new Mailbox<bool>(options.ReadsMax);
        _pages = new ForeignPages(options.HostNames);
        OpenRequests? open = parts.Tokens is { } tokens ? new OpenRequests(tokens) : null;
        _access = new AccessControl(open);
        _cluster = parts is FollowerParts { Replica: var replica }
            ? new ClusterHeader(() => replica.Status.Cluster, () => replica.Status.Conflict)
            : new ClusterHeader(() => ((HttpParts)parts).Node.Cluster, static () => null);
        _clients = options.Cluster is { } cluster
            ? new ClientPool(platform, cluster with { OwnCluster = _cluster.Own }, options.ClientsMax) : null;
        _routes = findRoutes(this);
        if (open is not null)
        {
            _scope.Run("tokens", stopping => open.PollAsync(platform.Clock, stopping));
        }
    }

    /// <summary>The memory that all requests share.</summary>
    internal MemoryBudget Memory { get; }

    /// <summary>Endless streams have their own, or subscribers that do not read would keep out the writes that they follow.</summary>
    internal MemoryBudget StreamMemory { get; }

    /// <summary>
    /// Serves a request. Returns when the response is sent or the client has disconnected. A bad request never causes an exception.
    /// </summary>
    public async Task ServeAsync(IHttpExchange exchange)
    {
        ArgumentNullException.ThrowIfNull(exchange);
        using MemoryLease memory = Memory.Open();
        exchange = new DecodedExchange(exchange, memory);
        AccessToken? token = _access.Identify(exchange);
        AuditedExchange? audited = _audit is not null && exchange.AsksForChange
            ? new AuditedExchange(exchange, _audit, token?.Owner) : null;
        var answered = new AnsweredExchange(audited ?? exchange, _platform.Clock, _options.WriteLimit);
        var request = new ServedRequest(answered, token, audited, _platform.Clock.Elapsed(), memory);
        using IDisposable? owed = StopObserver.Current?.Handles(answered, request: 0, exchange.Target, exchange.Aborted);
        try
        {
            await _scope.Run("request", stopping => AnswerAsync(request, stopping)).Completion;
        }
        catch (ScopeStoppedException)
        {
            request.Problem = HttpProblemException.Stopping();
        }

        if (request.Problem is { } problem)
        {
            await ExplainAsync(request, problem);
        }

        if (audited is not null)
        {
            await audited.EndAsync();
        }

        TimeSpan took = _platform.Clock.Elapsed() - request.Begun;
        _metrics?.Answered(exchange.Method, request.Route?.Template ?? "(none)", request.Exchange.Status, took);
    }

    /// <summary>
    /// Refuses new requests, ends endless streams and requests still waiting for their body, waits for the other requests, cancels those
    /// that take too long, and stops every task and connection. Error responses for cancelled requests are sent concurrently, and may take
    /// up to <see cref="HttpOptions.ExplainLimit"/> longer. Idempotent; must not be called from a request.
    /// </summary>
    /// <exception cref="StopTimeoutException">A request did not end after being cancelled; a later call waits again.</exception>
    public async Task StopAsync()
    {
        _closing.Cancel();
        if (!await _gate.CloseAsync(_platform.Clock, _options.DrainLimit))
        {
            HttpLog.CutOff(_logger, _gate.Count, _options.DrainLimit);
            _platform.Probes.Reachable("http.cut-off");
        }

        try
        {
            await _scope.StopAsync(_options.StopLimit);
        }
        finally
        {
            if (_clients is not null)
            {
                await _clients.StopAsync();
            }
        }
    }

    private RouteTable RoutesOf(HttpParts parts)
    {
        ClientPool clients = _clients
            ?? throw new ArgumentException("HTTP options: Cluster is null, and a node passes requests on to its cluster");
        var local = new LocalGraph(
            () => LocalProgress.Of(parts.Node.Status), () => parts.Node.Graph, new ReadBarrier(parts.Node, clients), _platform.Clock,
            _options.RequestLimit);
        var readiness = new NodeReadiness(parts.Node, parts.Audit, _gate);
        (parts.Metrics as NodeMetrics)?.Follow(readiness);
        return new RouteTable(
            [
                .. new NodeEndpoints(parts.Node, readiness).Routes,
                .. new ProcessEndpoints(parts, _platform.Clock).Routes,
                .. new WriteEndpoints(clients, _options.ForcedStepSize, _platform.Probes).Routes,
                .. new ReadEndpoints(ForwardAsync).Routes,
                .. QueryRoutes(local, parts.Changes),
                .. new AuditEndpoints(parts.Audit).Routes,
                .. new ImportEndpoints(_platform, clients, _options, _logger).Routes,
            ],
            isOfReadReplica: false);

        Task<GraphAnswer> ForwardAsync(HttpCall call, GraphQuery query) => LocalGraph.IsChosenBy(call)
            ? local.AskAsync(call, query)
            : local.ForwardAsync(token => clients.AskAsync(query, token), call.Cancellation);
    }

    private RouteTable RoutesOf(FollowerParts parts)
    {
        var local = new LocalGraph(
            () => LocalProgress.Of(parts.Replica.Status), () => parts.Replica.Graph, barrier: null, _platform.Clock, _options.RequestLimit);
        return new RouteTable(
            [
                .. new FollowerEndpoints(parts.Replica, _gate).Routes,
                .. new ProcessEndpoints(parts, _platform.Clock).Routes,
                .. new ReadEndpoints(AskAsync).Routes,
                .. QueryRoutes(local, parts.Changes),
            ],
            isOfReadReplica: true);

        async Task<GraphAnswer> AskAsync(HttpCall call, GraphQuery query)
        {
            await local.WaitAsync(call);
            return await call.Reader.ReadAsync(
                parts.Replica, async (replica, token) => (await replica.AskAsync(query, token)).Answer, MemorySize.Of, call.Cancellation);
        }
    }

    private IEnumerable<HttpRoute> QueryRoutes(LocalGraph local, ChangeFeed changes)
    {
        var pool = new WorkerPool(_platform, _scope, _options.Workers);
        var queries = new GraphQueries(_scope, ImportRecordFilter.HideIn(_options.Queries), changes);
        return new QueryEndpoints(local, queries, pool).Routes
            .Concat(new ExportEndpoints(local, _options).Routes)
            .Concat(new ChangeEndpoints(local, _cluster, changes, _platform.Clock, _options.BeatInterval).Routes);
    }

    private async Task AnswerAsync(ServedRequest request, CancellationToken stopping)
    {
        AnsweredExchange exchange = request.Exchange;
        CancellationToken revoked = default;
        try
        {
            DecodedTarget target = DecodedTarget.Parse(exchange.Target);
            HttpRoute route = _routes.Find(exchange.Method, target.Path);
            request.Route = route;
            _pages.Refuse(exchange);
            _access.Check(exchange, route, request.Token);
            exchange.Cluster = _cluster;
            request.Audited?.ThrowIfFailed();
            CheckParameters(route, target);
            using OpenRequests.Permit? permit = _access.Watch(exchange, route);
            revoked = permit?.Revoked ?? default;
            using var either = new LinkedCancellation(exchange.Aborted, route.IsEndless ? _closing.Token : stopping);
            using LinkedCancellation? permitted = permit is null ? null : new LinkedCancellation(either.Token, revoked);
            CancellationToken ended = (permitted ?? either).Token;
            using Deadline? deadline = route.IsStream ? null : Deadline.After(_platform.Clock, _options.RequestLimit, ended);
            using MemoryLease? streamMemory = route.IsEndless ? StreamMemory.Open() : null;
            var reader = new BudgetedReader(streamMemory ?? request.Memory, _reads);
            request.Call = new HttpCall(exchange, route, target, _options.BodyBytesMax, reader, deadline?.Token ?? ended, _closing.Token)
            {
                Audited = request.Audited,
            };
            await EnterAsync(request.Call, route);
        }
        catch (OperationCanceledException) when (exchange.IsHeadAnswered)
        {
            _platform.Probes.Reachable("http.head-of-stream");
        }
        catch (Exception) when (exchange.IsAborted || exchange.Aborted.IsCancellationRequested)
        {
            _platform.Probes.Reachable("http.client-gone");
        }
        catch (Exception exception) when (revoked.IsCancellationRequested
            && exception is OperationCanceledException or HttpProblemException { Status: 408 })
        {
            request.Problem = AccessControl.Revoked();
        }
        catch (OperationCanceledException)
        {
            request.Problem = stopping.IsCancellationRequested || request.Route is { IsEndless: true }
                ? HttpProblemException.Stopping()
                : new HttpProblemException(
                    504, "time-limit", $"the request took longer than {_options.RequestLimit.TotalSeconds:0.###} s; nothing was applied");
        }
        catch (Exception exception) when (HttpProblemException.From(exception) is { } problem)
        {
            request.Problem = problem;
        }
        catch (Exception exception)
        {
            HttpLog.Failed(_logger, exchange.Method, request.Route?.Template ?? exchange.Target, exception);
            request.Problem = new HttpProblemException(
                500, "failed", "an internal error occurred on this node: see its log");
            throw;
        }
    }

    private async Task EnterAsync(HttpCall call, HttpRoute route)
    {
        if (route.IsUrgent)
        {
            await route.Answer(call);
            return;
        }

        _cluster.Check(call.Exchange);
        _gate.Enter(route.IsEndless);
        try
        {
            await route.Answer(call);
        }
        finally
        {
            _gate.Leave(route.IsEndless);
        }
    }

    private static void CheckParameters(HttpRoute route, DecodedTarget target)
    {
        foreach (string name in target.Names)
        {
            if (!route.TakesAnyParameter && !route.Parameters.Contains(name))
            {
                throw HttpProblemException.BadRequest(
                    $"{route.Method} {route.Template} has no parameter "
                        + $"'{name}'{(route.Parameters.IsEmpty ? string.Empty : $"; it has {string.Join(", ", route.Parameters)}")}");
            }
        }
    }

    /// <summary>
    /// Sends the error response. Runs on the server's task, outside the service's scope, so that shutdown does not wait for slow clients.
    /// </summary>
    private async Task ExplainAsync(ServedRequest request, HttpProblemException problem)
    {
        _platform.Probes.Reachable($"http.{problem.Code}");
        using Deadline deadline = Deadline.After(_platform.Clock, _options.ExplainLimit, request.Exchange.Aborted);
        try
        {
            if (request.Call is { Lines.HasBegun: true } call)
            {
                // The status is already sent, so the last line marks the stream as incomplete.
                await call.Lines.EndAsync("error", problem.Write, deadline.Token);
                return;
            }

            if (request.Exchange.Status != 0)
            {
                request.Exchange.Cut();
                return;
            }

            await HttpCall.RespondAsync(
                request.Exchange, problem.Status, "application/problem+json", problem.Write, problem.Headers, MemoryLease.Unlimited,
                deadline.Token);
        }
        catch (OperationCanceledException)
        {
            _platform.Probes.Reachable("http.problem-untold");
            request.Exchange.Cut();
        }
    }
}
