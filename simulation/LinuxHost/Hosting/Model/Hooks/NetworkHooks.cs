using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Model.Hooks;

/// <summary>The hooks into sockets and the pools of <c>HttpClient</c>.</summary>
internal static class NetworkHooks
{
    internal const string IdleConnections = "whether a connection of HttpClient is idle or leaked";

    private const string Http = "System.Net.Http";
    private const string Sockets = "System.Net.Sockets";

    private static readonly LibraryHook Idle = new(Http, HookScope.Runs, IdleConnections);
    private static readonly LibraryHook Waits = new(Sockets, HookScope.Runs, "which socket a task waits for");

    public static readonly LibraryHook PoolManager = Idle.In($"{Http}.HttpConnectionPoolManager");
    public static readonly LibraryHook Pools = PoolManager.Value("_pools");
    public static readonly LibraryHook Pool = Idle.In($"{Http}.HttpConnectionPool");
    public static readonly LibraryHook Http11Connections = Pool.Value("_http11Connections");
    public static readonly LibraryHook Http2Connections = Pool.Value("_availableHttp2Connections");
    public static readonly LibraryHook PendingHttp11 = Pool.Value("_pendingHttp11ConnectionCount") with { FieldType = nameof(Int32) };
    public static readonly LibraryHook PendingHttp2 = Pool.Value("_pendingHttp2Connection") with { FieldType = nameof(Boolean) };
    public static readonly LibraryHook ConnectionStream = Idle.In($"{Http}.HttpConnection").Value("_stream");
    public static readonly LibraryHook Http2Stream = ConnectionStream.In($"{Http}.Http2Connection");
    public static readonly LibraryHook StreamsInUse = Http2Stream.Value("_streamsInUse") with { FieldType = nameof(UInt32) };

    public static readonly LibraryHook StreamSocket =
        (Idle with { Assembly = Sockets, Trigger = Http }).In($"{Sockets}.NetworkStream").Value("_streamSocket");

    public static readonly LibraryHook SocketHandle = Waits.In($"{Sockets}.Socket").Value("_handle");
    public static readonly LibraryHook SocketOperation = Waits.In($"{Sockets}.SocketAsyncEventArgs");
    public static readonly LibraryHook OperationSocket = SocketOperation.Value("_currentSocket");

    /// <summary>Stands for all timers in its namespace.</summary>
    public static readonly LibraryHook ClientFactory =
        new LibraryHook("Microsoft.Extensions.Http", HookScope.Runs, "whether a timer of IHttpClientFactory is leaked")
            .In("Microsoft.Extensions.Http.ActiveHandlerTrackingEntry");
}
