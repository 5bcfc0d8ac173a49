// Chooses which address of a peer to dial next. Up to five are known: the one from discovery, the one where the peer was last reached, the
// one in the membership, the one in this node's configuration, and the one that the peer reported when it dialled this node.
//
// Discovery may be outdated or wrong. So each newly announced address is tried first, once; after a failure, attempts alternate between it
// and the other addresses. Whatever discovery announces, at least every second attempt uses an address from another source. The membership
// may hold an address that the peer has left, so those other addresses rotate too. The node that answers must present the peer's id in its
// handshake.

using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Peers;

/// <summary>The next address to dial. Not thread-safe.</summary>
/// <param name="stored">The address in the membership; null if it has none.</param>
/// <param name="configured">The address in this node's configuration; null if it has none.</param>
internal sealed class PeerRoute(NetworkAddress? stored, NetworkAddress? configured = null)
{
    private NetworkAddress? _discovered;
    private NetworkAddress? _discoveredWhenReached;
    private NetworkAddress? _reached;
    private bool? _failedAtDiscovered;
    private bool _isAtDiscovered;
    private int _knownTurn;

    /// <summary>The address to dial now; null if there is none.</summary>
    /// <param name="discovered">The current address from discovery; null if it has none.</param>
    /// <param name="claimed">The address from the peer's own handshake; null if it has never connected.</param>
    public NetworkAddress? Next(NetworkAddress? discovered, NetworkAddress? claimed = null)
    {
        _discovered = discovered;
        NetworkAddress? known = NextKnown(claimed);
        bool isTurnOfDiscovery = _failedAtDiscovered is { } failedThere ? !failedThere : discovered != _discoveredWhenReached;
        _isAtDiscovered = discovered is not null && (known is null || isTurnOfDiscovery);
        return _isAtDiscovered ? discovered : known;
    }

    /// <summary>Records that the peer answered at the address returned last.</summary>
    public void Succeeded(NetworkAddress address)
    {
        _reached = address;
        _discoveredWhenReached = _discovered;
        _failedAtDiscovered = null;
        _knownTurn = 0;
    }

    /// <summary>Records that connecting failed, or the connection was lost, at the address returned last.</summary>
    public void Failed()
    {
        _failedAtDiscovered = _isAtDiscovered;
        _knownTurn += _isAtDiscovered ? 0 : 1;
    }

    private NetworkAddress? NextKnown(NetworkAddress? claimed)
    {
        NetworkAddress[] known = [.. new[] { _reached, stored, configured, claimed }.OfType<NetworkAddress>().Distinct()];
        return known.Length == 0 ? null : known[_knownTurn % known.Length];
    }
}
