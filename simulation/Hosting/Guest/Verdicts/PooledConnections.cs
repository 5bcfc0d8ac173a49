using System.Collections;
using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Processes;
using SimGraph.Hosting.Guest.Threads;
using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Guest.Verdicts;

/// <summary>The connections and timers that the <c>HttpClient</c>s of a process keep for later requests.</summary>
internal sealed class PooledConnections
{
    private const string PoolManager = "System.Net.Http.HttpConnectionPoolManager";

    // The timers refer to the managers weakly. Holding them here keeps the verdict independent of garbage collections.
    private readonly List<object> _managers = [];
    private int _descriptors;

    /// <summary>Whether a timer only maintains connection pools, or the handlers of <c>IHttpClientFactory</c>.</summary>
    public static bool IsMaintenance(Delegate callback) => callback.Method.DeclaringType is { FullName: { } name } type
        && (name.StartsWith(PoolManager, StringComparison.Ordinal) || type.Namespace == "Microsoft.Extensions.Http"
            || name == "Microsoft.Data.Sqlite.SqliteConnectionFactory");

    /// <summary>Called between steps. A pool starts its timer before it opens its first socket.</summary>
    public void Track(HostedProcess process)
    {
        if (_descriptors != process.Descriptors.Opened)
        {
            _descriptors = process.Descriptors.Opened;
            _managers.AddRange([.. CoreLibrary.TimersOf(process.Processor).Where(static timer => IsMaintenance(timer.Callback))
                .Select(static timer => Members.Read(timer.State, "Target")).OfType<object>()
                .Where(manager => Members.Is(manager, PoolManager) && !_managers.Contains(manager))]);
        }
    }

    /// <summary>Returns the descriptors of the connections that no request or response uses.</summary>
    public IEnumerable<nint> Idle() =>
        from manager in _managers
        from pool in ItemsOf(Members.Read(manager, "_pools", "Values"))
        from connection in ItemsOf(Members.Read(pool, "_http11Connections"))
            .Concat(ItemsOf(Members.Read(pool, "_availableHttp2Connections")).Where(static one => Members.Read(one, "_streamsInUse") is 0u))
        let stream = Members.Read(connection, "_stream")
        let handle = Members.Read(Members.Read(stream, "InnerStream") ?? stream, "_streamSocket", "_handle") as SafeHandle
        where handle is not null
        select handle.DangerousGetHandle();

    /// <summary>
    /// Counts the connections that are being established. Such an attempt continues for five seconds after its request has ended, even if
    /// the client is disposed, so a program cannot end it.
    /// </summary>
    public int CountAttempts() => _managers.SelectMany(static manager => ItemsOf(Members.Read(manager, "_pools", "Values"))).Sum(
        static pool => (Members.Read(pool, "_pendingHttp11ConnectionCount") as int? ?? 0)
            + (Members.Read(pool, "_pendingHttp2Connection") is true ? 1 : 0));

    private static IEnumerable<object> ItemsOf(object? collection) => (collection as IEnumerable)?.Cast<object>() ?? [];
}
