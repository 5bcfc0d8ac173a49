using System.Data;
using System.Globalization;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Suites.Guest.Calls;
using SimGraph.Rules.Coverage;

namespace SimGraph.Hosting.Suites.Guest.Hosts;

/// <summary>Counts the connections, transactions and locks that the process has not returned.</summary>
internal sealed class HeldResources(CallWatch calls)
{
    private readonly List<object> _connections = [];
    private (int Connections, int Transactions, int Locks) _marked;

    public bool OnOpening(object connection)
    {
        if (_connections.Count == CheckLimits.OpenConnections.Max)
        {
            RemoveClosed();
        }

        if (!_connections.Exists(known => known == connection)
            && CheckLimits.OpenConnections.Allows(_connections.Count + 1, NotedGaps.Add))
        {
            _connections.Add(connection);
        }

        return true;
    }

    public void Mark() => _marked = Count();

    /// <summary>Names a resource of which more are held than at <see cref="Mark"/>; null if there is none.</summary>
    public string? FindSurplus() => Count() switch
    {
        var now when now.Transactions > _marked.Transactions => "transaction",
        var now when now.Connections > _marked.Connections => "connection",
        var now when now.Locks > _marked.Locks => "session lock",
        _ => null,
    };

    private static bool IsInUse(object connection)
    {
        try
        {
            var state = (ConnectionState)Convert.ToInt32(ProgramObjects.Call(connection, "get_State"), CultureInfo.InvariantCulture);
            return state is not (ConnectionState.Closed or ConnectionState.Broken);
        }
        catch (Exception exception) when (exception is ObjectDisposedException or NullReferenceException)
        {
            // A wrapper may forget its inner connection when it is disposed.
            return false;
        }
    }

    // The property is code of the program, during which another thread may add a connection.
    private void RemoveClosed()
    {
        object[] closed = Array.FindAll([.. _connections], static connection => !IsInUse(connection));
        _connections.RemoveAll(known => Array.Exists(closed, one => one == known));
    }

    private (int Connections, int Transactions, int Locks) Count()
    {
        RemoveClosed();
        WatchedConnection[] open = [.. calls.Connections];
        return (_connections.Count, open.Count(static one => one.IsInTransaction), open.Count(static one => one.HoldsLock));
    }
}
