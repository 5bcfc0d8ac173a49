namespace SimGraph.Query;

/// <summary>Keeps a bounded number of the nearest candidates.</summary>
internal sealed class NearestCandidates(int capacity)
{
    private static readonly Comparer<Candidate> FarthestFirst = Comparer<Candidate>.Create(static (one, other) => other.CompareTo(one));
    private readonly PriorityQueue<Candidate, Candidate> _kept = new(FarthestFirst);

    /// <summary>True if the set is full and every kept candidate is nearer.</summary>
    public bool IsFartherThanAll(Candidate candidate) => _kept.Count == capacity && candidate.CompareTo(_kept.Peek()) > 0;

    /// <summary>Adds a candidate, dropping the farthest if the set is full.</summary>
    public void Add(Candidate candidate)
    {
        if (_kept.Count < capacity)
        {
            _kept.Enqueue(candidate, candidate);
        }
        else
        {
            _kept.EnqueueDequeue(candidate, candidate);
        }
    }

    /// <summary>Removes and returns all candidates, nearest first.</summary>
    public Candidate[] Take()
    {
        var candidates = new Candidate[_kept.Count];
        for (int i = candidates.Length - 1; i >= 0; i--)
        {
            candidates[i] = _kept.Dequeue();
        }

        return candidates;
    }
}
