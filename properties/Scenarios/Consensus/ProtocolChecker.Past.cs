using SimGraph.Cluster.Consensus;
using SimGraph.Storage.Log;
using static SimGraph.Properties.Consensus.Search.ObjectGraphHash;

namespace SimGraph.Properties.Consensus;

// What the checker remembers, for a search that merges executions with an equal past. A field that a check reads belongs in the hash.
internal sealed partial class ProtocolChecker
{
    /// <summary>The number of different entries that leaders have created.</summary>
    public int KnownEntries => _entries.Count;

    public ulong HashOfPast()
    {
        ulong hash = _newestLeaderTerm;
        foreach ((ulong term, NodeId leader) in _leaders)
        {
            hash += Append(Append(1, term), (ulong)leader.Value);
        }

        foreach (((NodeId voter, _, ulong term), NodeId candidate) in _votes)
        {
            hash += Append(Append(Append(2, term), (ulong)voter.Value), (ulong)candidate.Value);
        }

        foreach (((ulong index, ulong term), (ulong payload, ulong previousTerm)) in _entries)
        {
            hash += Append(Append(Append(Append(3, index), term), payload), previousTerm);
        }

        foreach (LogEntry entry in _committed)
        {
            hash = Append(Append(hash, entry.Term), _commitTerms[(int)entry.Index - 1]);
        }

        return hash;
    }

    /// <summary>
    /// Forgets the votes and the leaders of terms that all nodes concerned have left, so that none can get a rival. It also forgets
    /// the entries of such terms that no log holds.
    /// </summary>
    /// <param name="terms">The durable term of each node.</param>
    public void ForgetEndedTerms(ulong[] terms)
    {
        foreach (((NodeId Voter, ulong Folder, ulong Term) ballot, NodeId candidate) in _votes)
        {
            if (terms[ballot.Voter.Value - 1] > ballot.Term && terms[candidate.Value - 1] > ballot.Term)
            {
                _votes.Remove(ballot);
            }
        }

        foreach (((ulong index, ulong term), _) in _entries)
        {
            if (terms.Min() > term && !Array.Exists(nodes, node => node.IsDurable(index, term)))
            {
                _entries.Remove((index, term));
            }
        }

        foreach ((ulong term, _) in _leaders)
        {
            if (terms.Min() > term)
            {
                _leaders.Remove(term);
            }
        }
    }
}
