// Every HttpClient and ClientWebSocket ends in a SocketsHttpHandler. That may be static, and then all machines, all runs and the ordinary
// tests share it. So the handler itself is never used or changed: each process gets a copy with a connection pool of its own.

using System.Reflection;
using SimGraph.Runtime.Network;

#pragma warning disable RS0030 // These handlers use the simulated network.

namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>Sends the requests of <c>HttpClient</c> over the simulated network.</summary>
internal sealed class InterceptedHttp
{
    private const int WorkOfConnection = 150;

    private static readonly FieldInfo Settings = RuntimeMembers.Field(typeof(SocketsHttpHandler), "_settings");
    private static readonly MethodInfo CloneSettings = RuntimeMembers.Method(Settings.FieldType, "CloneAndNormalize");
    private static readonly MethodInfo CloneFields = RuntimeMembers.Method(typeof(object), nameof(MemberwiseClone));

    private readonly Dictionary<(Incarnation Process, object Handler), HttpMessageInvoker> _senders = [];
    private readonly HashSet<object> _copies = [];

    public static ValueTask<Stream> ConnectAsync(Incarnation process, SocketsHttpConnectionContext context, CancellationToken token)
    {
        process.World.ExtraWork += WorkOfConnection;
        return PooledConnection.OpenAsync(process, new NetworkAddress(context.DnsEndPoint.Host, context.DnsEndPoint.Port), token);
    }

    /// <summary>Returns the task of the response; null if the handler is a copy, which sends the request itself.</summary>
    public object? Send(Incarnation process, object handler, object request, CancellationToken token)
    {
        if (_copies.Contains(handler))
        {
            return null;
        }

        if (!_senders.TryGetValue((process, handler), out HttpMessageInvoker? sender))
        {
            _senders[(process, handler)] = sender = new HttpMessageInvoker(CopyOf(handler, process));
        }

        return SendAsync(process, sender, (HttpRequestMessage)request, token);
    }

    public object? Close(Incarnation process, object handler)
    {
        _senders.GetValueOrDefault((process, handler))?.Dispose();
        return null;
    }

    // Only methods of .NET wait for a request that is forgotten, and its connection is the pool's. So the ledger has the request itself.
    private static async Task<HttpResponseMessage> SendAsync(
        Incarnation process, HttpMessageInvoker sender, HttpRequestMessage request, CancellationToken token)
    {
        LedgerEntry pending = process.Ledger.Add(LedgerKind.Connection, $"for {request.Method} {request.RequestUri}");
        try
        {
            return await sender.SendAsync(request, token).ConfigureAwait(false);
        }
        finally
        {
            process.Ledger.Remove(pending);
        }
    }

    private SocketsHttpHandler CopyOf(object handler, Incarnation process)
    {
        var copy = new SocketsHttpHandler();

        // CloneAndNormalize creates a missing container for cookies, and would share it with the original.
        Settings.SetValue(copy, CloneSettings.Invoke(CloneFields.Invoke(Settings.GetValue(handler), null), null));
        copy.ConnectCallback ??= (context, token) => ConnectAsync(process, context, token);

        // The proxy of the real machine does not exist in the world.
        copy.UseProxy &= copy.Proxy is not null;

        // The sessions of TLS are cached for the whole process, so later runs would have shorter handshakes.
        copy.SslOptions.AllowTlsResume = false;
        _copies.Add(copy);
        return copy;
    }
}
