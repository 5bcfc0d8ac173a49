using System.Collections;
using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Model.Hooks;
using SimGraph.Rules.Hooks;
using static SimGraph.Hosting.Model.Hooks.NetworkHooks;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts;

/// <summary>The connections and timers that the <c>HttpClient</c>s of a process keep for later requests.</summary>
internal sealed class PooledConnections
{
    // The timers refer to the managers weakly. Holding them here keeps the verdict independent of garbage collections.
    private readonly List<object> _managers = [];
    private int _descriptors;

    /// <summary>Whether a timer only maintains connection pools, or the handlers of <c>IHttpClientFactory</c>.</summary>
    public static bool IsMaintenance(Delegate callback) => callback.Method.DeclaringType is { FullName: { } name } type
        && (name.StartsWith(PoolManager.Type, StringComparison.Ordinal) || type.Namespace == ClientFactory.Assembly
            || name == DataHooks.SqlitePools.Type);

    /// <summary>Called between steps. A pool starts its timer before it opens its first socket.</summary>
    public void Track(HostedProcess process)
    {
        if (_descriptors != process.Descriptors.Opened)
        {
            _descriptors = process.Descriptors.Opened;
            _managers.AddRange([.. CoreLibrary.TimersOf(process.Processor).Where(static timer => IsMaintenance(timer.Callback))
                .Select(static timer => Members.Read(timer.State, CoreHooks.WeakTarget.Name)).OfType<object>()
                .Where(manager => Members.Is(manager, PoolManager.Type) && !_managers.Contains(manager))]);
        }
    }

    /// <summary>Returns the descriptors of the connections that no request or response uses.</summary>
    public IEnumerable<nint> Idle() =>
        from manager in _managers
        from pool in PoolsOf(manager)
        from connection in ItemsOf(Members.Read(pool, Http11Connections.Name))
            .Concat(ItemsOf(Members.Read(pool, Http2Connections.Name)).Where(static one => Members.Read(one, StreamsInUse.Name) is 0u))
        let stream = Members.Read(connection, ConnectionStream.Name)
        let handle = Members.Read(Members.Read(stream, "InnerStream") ?? stream, StreamSocket.Name, SocketHandle.Name) as SafeHandle
        where handle is not null
        select handle.DangerousGetHandle();

    /// <summary>
    /// Counts the connections that are being established. Such an attempt continues for five seconds after its request has ended, even if
    /// the client is disposed, so a program cannot end it.
    /// </summary>
    public int CountAttempts() => _managers.SelectMany(PoolsOf).Sum(
        static pool => (Members.Read(pool, PendingHttp11.Name) as int? ?? 0)
            + (Members.Read(pool, PendingHttp2.Name) is true ? 1 : 0));

    private static IEnumerable<object> PoolsOf(object manager) => ItemsOf(Members.Read(manager, Pools.Name, nameof(IDictionary.Values)));

    private static IEnumerable<object> ItemsOf(object? collection) => (collection as IEnumerable)?.Cast<object>() ?? [];
}
