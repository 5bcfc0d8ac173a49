// The members that a client contacts: the configured ones, and those that discovery found last. Discovery is queried again after a full
// round of failed attempts. Each query starts with the next seed, because the first one may be cut off from the cluster and know only
// itself.
//
// The address of a lost node can cost a whole connect timeout. So when a client looks for the leader again, it tries such silent addresses
// after the others. Every round still contains every address.

using System.Collections.Immutable;
using SimGraph.Cluster.Discovery;
using SimGraph.Replication.Discovery;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;

namespace SimGraph.Replication.Client;

/// <summary>Chooses the next member to contact. Not thread-safe.</summary>
internal sealed class MemberList(IPlatform platform, ClientOptions options, Random jitter)
{
    private ImmutableArray<Member> _members = [.. options.Addresses.Select(static address => new Member(address))];
    private bool _startsNewSearch;
    private int _next = -1;
    private int _failedAttempts;
    private int _lookups;

    public int Count => _members.Length;

    /// <summary>Records the end of an attempt.</summary>
    /// <param name="isServed">Whether the request was completed.</param>
    public void Tried(bool isServed)
    {
        _failedAttempts = isServed ? 0 : _failedAttempts + 1;
        _startsNewSearch |= isServed;
    }

    /// <summary>Records whether an attempt has waited in vain for an address. One that is not in the list is ignored.</summary>
    public void Mark(NetworkAddress? address, bool isSilent)
    {
        foreach (Member member in _members)
        {
            member.IsSilent = member.Address == address ? isSilent : member.IsSilent;
        }
    }

    /// <summary>Queries discovery for the members, if a refresh is due.</summary>
    /// <exception cref="NetworkException">No member is known, and no seed answers.</exception>
    public async Task RefreshAsync(CancellationToken cancellationToken)
    {
        if (options.Seeds is not { } seeds || (Count > 0 && _failedAttempts < Count))
        {
            return;
        }

        _failedAttempts = 0;
        using var deadline = Deadline.After(platform.Clock, options.RequestLimit, cancellationToken);
        try
        {
            IReadOnlyList<MemberRecord> found = await DiscoveryQuery.FindAsync(
                platform, options.ClusterId, seeds, _lookups++ & int.MaxValue, deadline.Token);
            IEnumerable<NetworkAddress> addresses = found.Select(static member => member.Address).Concat(options.Addresses).Distinct();
            _members = [.. addresses.Select(address => _members.FirstOrDefault(known => known.Address == address) ?? new Member(address))];
            _next = -1;
            platform.Probes.Reachable("client.found-members");
        }
        catch (Exception exception) when (Count > 0
            && (exception is NetworkException || (exception is OperationCanceledException && deadline.Expired)))
        {
            // Keep using the known members, which may recover.
        }
    }

    /// <summary>
    /// Clients start at a random member, then continue round-robin. The first call after a completed request moves silent members to the
    /// end of the round.
    /// </summary>
    public NetworkAddress Next()
    {
        _next = _next < 0 ? jitter.Next(Count) : (_next + 1) % Count;
        if (_startsNewSearch)
        {
            _members = [.. _members.Skip(_next).Concat(_members.Take(_next)).OrderBy(static member => member.IsSilent)];
            _next = 0;
            _startsNewSearch = false;
        }

        return _members[_next].Address;
    }

    private sealed class Member(NetworkAddress address)
    {
        public NetworkAddress Address => address;

        public bool IsSilent { get; set; }
    }
}
