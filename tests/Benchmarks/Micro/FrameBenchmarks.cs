using BenchmarkDotNet.Attributes;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;

namespace SimGraph.Benchmarks;

/// <summary>Writes and reads wire frames that each hold a 100-byte client request. Both directions include the checksum.</summary>
public class FrameBenchmarks
{
    private const int Frames = 32;
    private readonly byte[] _body = new byte[100];
    private readonly FrameWriter _writer = new();
    private FrameReader? _reader;

    [GlobalSetup]
    public void Record()
    {
        new Random(1).NextBytes(_body);
        Write();
        _reader = new FrameReader(new RepeatedBytes(_writer.Written.ToArray()), FrameFormat.DefaultPayloadMax);
    }

    [Benchmark(OperationsPerInvoke = Frames)]
    public int Write()
    {
        _writer.Clear();
        for (int i = 0; i < Frames; i++)
        {
            _writer.Write(new ClientRequest((ulong)i, RequestKind.Command, _body));
        }

        return _writer.Length;
    }

    [Benchmark(OperationsPerInvoke = Frames)]
    public async Task<int> ReadAsync()
    {
        int frames = 0;
        while (frames < Frames && await _reader!.FillAsync(CancellationToken.None))
        {
            while (_reader.TryRead(out FrameKind kind, out ReadOnlyMemory<byte> payload))
            {
                Invariant.Check(
                    kind == FrameKind.ClientRequest && payload.Length == ClientRequest.HeaderLength + _body.Length, "a frame is intact");
                frames++;
            }
        }

        Invariant.Check(frames == Frames, "each frame is read");
        return frames;
    }
}
