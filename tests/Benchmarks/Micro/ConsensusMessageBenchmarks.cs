using BenchmarkDotNet.Attributes;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Storage.Log;

namespace SimGraph.Benchmarks;

/// <summary>The codec of consensus messages, for an append request with 16 entries of 100 bytes.</summary>
public class ConsensusMessageBenchmarks
{
    private const int Entries = 16;
    private readonly FrameWriter _writer = new();
    private ConsensusMessage? _message;
    private byte[] _payload = [];

    [GlobalSetup]
    public void Record()
    {
        byte[] command = new byte[100];
        new Random(1).NextBytes(command);
        _message = new ConsensusMessage
        {
            Kind = MessageKind.AppendRequest,
            From = new NodeId(1),
            To = new NodeId(2),
            Term = 3,
            Previous = new LogPosition(1000, 3),
            Commit = 1000,
            Entries = [.. Enumerable.Range(1001, Entries).Select(index => new LogEntry((ulong)index, 3, LogEntryKind.Command, command))],
        };
        _payload = PayloadOf(_message);
        byte[] again = PayloadOf(ConsensusPayload.Decode(_payload));
        Invariant.Check(again.AsSpan().SequenceEqual(_payload), "a decoded message has the same encoding");
    }

    [Benchmark]
    public int Encode()
    {
        _writer.Clear();
        _writer.Write(new ConsensusPayload(_message!));
        return _writer.Length;
    }

    [Benchmark]
    public int Decode() => ConsensusPayload.Decode(_payload).Entries.Count;

    private byte[] PayloadOf(ConsensusMessage message)
    {
        _writer.Clear();
        _writer.Write(new ConsensusPayload(message));
        return _writer.Written[FrameFormat.HeaderLength..^FrameFormat.TrailerLength].ToArray();
    }
}
