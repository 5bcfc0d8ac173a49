using BenchmarkDotNet.Attributes;
using SimGraph.Runtime;
using SimGraph.Storage.Log;

namespace SimGraph.Benchmarks;

/// <summary>The consensus core of three members.</summary>
public class ConsensusBenchmarks
{
    private const int Commits = 1024;
    private readonly ConsensusGroup _group = new();
    private readonly byte[] _command = new byte[100];

    /// <summary>
    /// From the proposal of an entry until each member has it as committed: all steps of all three, one entry at a time.
    /// </summary>
    [Benchmark(OperationsPerInvoke = Commits)]
    public ulong Commit()
    {
        for (int i = 0; i < Commits; i++)
        {
            bool isProposed = _group.Leader.TryPropose(LogEntryKind.Command, _command, out LogPosition position);
            _group.Settle();
            Invariant.Check(isProposed && _group.Leader.CommitIndex == position.Index, "what is proposed is committed");
        }

        _group.Compact();
        return _group.Leader.CommitIndex;
    }
}
