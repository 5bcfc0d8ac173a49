// The proxy has one listener for each ordered pair of nodes, and one for the clients of each node. A fault applies to a direction between
// two endpoints, not to a connection: bytes from 1 to 2 travel on connections that 1 dialled and, as responses, on connections that 2
// dialled.

using System.Net;
using System.Net.Sockets;

namespace SimGraph.RealCluster.Proxy;

/// <summary>An in-process TCP proxy that injects faults. Endpoint 0 stands for all clients; 1 to N are the nodes.</summary>
internal sealed class FaultProxy : IAsyncDisposable
{
    public const int Clients = 0;

    private readonly Direction[,] _directions;
    private readonly ProxyLink[,] _links;
    private readonly int _nodes;

    /// <param name="nodePorts">The ports at which the nodes really listen, in node order.</param>
    /// <param name="reserved">Ports that the proxy leaves free, because nodes will listen there later.</param>
    public FaultProxy(IReadOnlyList<int> nodePorts, params IReadOnlyList<int> reserved)
    {
        _nodes = nodePorts.Count;
        _directions = new Direction[_nodes + 1, _nodes + 1];
        for (int from = 0; from <= _nodes; from++)
        {
            for (int to = 0; to <= _nodes; to++)
            {
                _directions[from, to] = new Direction();
            }
        }

        _links = new ProxyLink[_nodes + 1, _nodes + 1];
        foreach ((int from, int to) in Pairs())
        {
            Socket listener = LoopbackPorts.Listen([.. nodePorts, .. reserved]);
            _links[from, to] = new ProxyLink(listener, nodePorts[to - 1], _directions[from, to], _directions[to, from]);
        }
    }

    /// <summary>The proxy port through which an endpoint reaches a node.</summary>
    public int PortOf(int from, int to) => _links[from, to].Port;

    public Direction Between(int from, int to) => _directions[from, to];

    /// <summary>Resets all connections between two endpoints.</summary>
    public void Reset(int one, int other)
    {
        _links[one, other]?.ResetAll();
        _links[other, one]?.ResetAll();
    }

    public void HealAll()
    {
        foreach (Direction direction in _directions)
        {
            direction.Heal();
        }
    }

    public async ValueTask DisposeAsync()
    {
        HealAll();
        foreach ((int from, int to) in Pairs())
        {
            await _links[from, to].DisposeAsync();
        }
    }

    // Clients accept no connections.
    private IEnumerable<(int From, int To)> Pairs() =>
        from source in Enumerable.Range(0, _nodes + 1)
        from target in Enumerable.Range(1, _nodes)
        where source != target
        select (source, target);
}
