// HttpClient runs unchanged on the simulated sockets. But a scenario may pass one client to several machines, or take it from its test
// class. Processes cannot share connections, so each but the one that owns a handler uses a copy of it.

using System.Net;
using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>Keeps the connections, the proxy and the TLS sessions of one process apart from all others.</summary>
internal static class HttpDetours
{
    private const string HandlerType = "System.Net.Http.SocketsHttpHandler, System.Net.Http";
    private const string Security = "System.Net.Security", Quic = "System.Net.Quic";

    private static readonly FieldInfo Settings = RuntimeMembers.Field(typeof(SocketsHttpHandler), "_settings");
    private static readonly MethodInfo CloneSettings = RuntimeMembers.Method(Settings.FieldType, "CloneAndNormalize");

    private static InterceptedRun Run => InterceptedRun.Current;

    [Detour("System.Net.Http.HttpConnectionPool, System.Net.Http", "ConnectToTcpHostAsync")]
    public static void ExpectPooledSocket() => Run.Part<Handlers>().ConnectsInTurn = Run.World.Scheduler.Turn;

    /// <summary>Whether the socket that is being created is for the pool of a handler.</summary>
    public static bool TakePooledSocket()
    {
        Handlers handlers = Run.Part<Handlers>();
        (bool isPooled, handlers.ConnectsInTurn) = (handlers.ConnectsInTurn == Run.World.Scheduler.Turn, -1);
        return isPooled;
    }

    [Detour(HandlerType, ".ctor")]
    private static void Create(SocketsHttpHandler handler)
    {
        if (!StaticFields.IsInSharedInitializer)
        {
            Run.Part<Handlers>().Unused.Add(handler);
        }
    }

    [Detour(HandlerType, "SendAsync")]
    private static bool Send(
        SocketsHttpHandler handler, HttpRequestMessage? request, CancellationToken token, out Task<HttpResponseMessage>? result)
    {
        Handlers handlers = Run.Part<Handlers>();
        (bool isNested, handlers.IsSending) = (handlers.IsSending, false);
        result = isNested || request is null ? null : SendAsync(handlers, OwnOf(handler), request, token);
        return result is not null;
    }

    [Detour(HandlerType, "Send")]
    private static bool Send(
        SocketsHttpHandler handler, HttpRequestMessage request, CancellationToken token, out HttpResponseMessage? result)
    {
        result = OwnOf(handler) is var own && own != handler ? SendDirectly(own, request, token) : null;
        return result is not null;
    }

    // A process closes only its own connections.
    [Detour(HandlerType, "Dispose")]
    private static bool Dispose(SocketsHttpHandler handler)
    {
        Handlers handlers = Run.Part<Handlers>();
        handlers.Unused.Remove(handler);
        if (Run.Process.Part<OwnHandlers>().Remove(handler, out SocketsHttpHandler? own) && own != handler)
        {
            own.Dispose();
        }

        return own != handler && handlers.Owned.TryGetValue(handler, out _);
    }

    // The proxy of the real computer does not exist in the world.
    [Replaces("System.Net.Http.HttpClient, System.Net.Http", "get_DefaultProxy")]
    private static IWebProxy GetProxy() => Run.Process.Part<OwnHandlers>().Proxy;

    [Replaces("System.Net.Http.HttpClient, System.Net.Http", "set_DefaultProxy")]
    private static void SetProxy(IWebProxy proxy) => Run.Process.Part<OwnHandlers>().Proxy = proxy;

    // TLS sessions are cached for the whole real process, so later runs would have shorter handshakes. QUIC has real sockets of its own.
    [Replaces($"{Security}.SslClientAuthenticationOptions, {Security}", "get_AllowTlsResume")]
    [Replaces($"{Security}.SslServerAuthenticationOptions, {Security}", "get_AllowTlsResume")]
    [Replaces($"{Quic}.QuicListener, {Quic}", "get_IsSupported")]
    [Replaces($"{Quic}.QuicConnection, {Quic}", "get_IsSupported")]
    private static bool IsAvailable() => false;

    [Detour("System.Security.Cryptography.X509Certificates.X509Store, System.Security.Cryptography", "Add")]
    [Detour("System.Security.Cryptography.X509Certificates.X509Store, System.Security.Cryptography", "Remove")]
    private static void ChangeStore() =>
        throw Run.Refuse("changes a certificate store of the real computer", "pass the certificate to its user");

    // Only methods of .NET wait for a request that is forgotten, and its connection is the pool's. So the ledger has the request itself.
    private static async Task<HttpResponseMessage> SendAsync(
        Handlers handlers, SocketsHttpHandler own, HttpRequestMessage request, CancellationToken token)
    {
        Ledger ledger = Run.Process.Incarnation.Ledger;
        LedgerEntry pending = ledger.Add(LedgerKind.Connection, $"for {request.Method} {request.RequestUri}");
        try
        {
            handlers.IsSending = true;
            return await SendDirectlyAsync(own, request, token).ConfigureAwait(false);
        }
        finally
        {
            ledger.Remove(pending);
        }
    }

    // The first process that uses a handler of this run owns it.
    private static SocketsHttpHandler OwnOf(SocketsHttpHandler handler)
    {
        OwnHandlers known = Run.Process.Part<OwnHandlers>();
        if (!known.TryGetValue(handler, out SocketsHttpHandler? own))
        {
            known[handler] = own = Run.Part<Handlers>().Unused.Remove(handler) || IsDisposed(handler) ? handler : new SocketsHttpHandler();
            if (own == handler)
            {
                Run.Part<Handlers>().Owned.AddOrUpdate(handler, null);
            }
            else
            {
                // CloneAndNormalize creates a missing container for cookies, and would share it with the original.
                Settings.SetValue(own, CloneSettings.Invoke(InterceptedRun.Copy(Settings.GetValue(handler)!), null));
            }
        }

        return own == handler ? own : OwnOf(own);
    }

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_disposed")]
    private static extern ref bool IsDisposed(SocketsHttpHandler handler);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "SendAsync")]
    private static extern Task<HttpResponseMessage> SendDirectlyAsync(
        SocketsHttpHandler handler, HttpRequestMessage request, CancellationToken token);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "Send")]
    private static extern HttpResponseMessage SendDirectly(SocketsHttpHandler handler, HttpRequestMessage request, CancellationToken token);

    private sealed class Handlers
    {
        public HashSet<SocketsHttpHandler> Unused { get; } = [];

        /// <summary>Those that a process has used itself, and not through a copy.</summary>
        public ConditionalWeakTable<SocketsHttpHandler, object?> Owned { get; } = [];

        /// <summary>Whether the next call of <c>SendAsync</c> is that of the detour itself.</summary>
        public bool IsSending { get; set; }

        public long ConnectsInTurn { get; set; } = -1;
    }

    private sealed class OwnHandlers : Dictionary<SocketsHttpHandler, SocketsHttpHandler>
    {
        public IWebProxy Proxy { get; set; } = new WebProxy();
    }
}
