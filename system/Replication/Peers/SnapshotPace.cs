namespace SimGraph.Replication.Peers;

/// <summary>Divides the chunks of one transfer into rounds that the link carries in about the given time.</summary>
internal sealed class SnapshotPace(TimeProvider clock, TimeSpan roundTime)
{
    private const int ChunksMax = 1 << 16;

    private int _chunks = 1;
    private int _left;
    private long? _began;

    /// <summary>Counts a chunk that is about to be written. If it ends a round, the next one must wait for the receiver.</summary>
    public bool EndsRound()
    {
        if (_left == 0)
        {
            bool wasFast = _began is { } began && clock.GetElapsedTime(began) <= roundTime;
            _left = _chunks = Math.Clamp(wasFast ? _chunks * 2 : _chunks / 2, 1, ChunksMax);
            _began = clock.GetTimestamp();
        }

        return --_left == 0;
    }
}
