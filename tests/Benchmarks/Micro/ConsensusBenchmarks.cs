using BenchmarkDotNet.Attributes;
using SimGraph.Runtime;
using SimGraph.Storage.Log;

namespace SimGraph.Benchmarks;

public class ConsensusBenchmarks
{
    private const int Commits = 1024;
    private readonly ConsensusGroup _group = new();
    private readonly byte[] _command = new byte[100];

    /// <summary>
    /// Measures all steps of three members, from proposing an entry until every member has committed it, one entry at a time.
    /// </summary>
    [Benchmark(OperationsPerInvoke = Commits)]
    public ulong Commit()
    {
        for (int i = 0; i < Commits; i++)
        {
            bool isProposed = _group.Leader.TryPropose(LogEntryKind.Command, _command, out LogPosition position);
            _group.Settle();
            Invariant.Check(isProposed && _group.Leader.CommitIndex == position.Index, "the proposed entry is committed");
        }

        _group.Compact();
        return _group.Leader.CommitIndex;
    }
}
