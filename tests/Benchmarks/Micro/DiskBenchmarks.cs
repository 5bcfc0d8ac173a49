using BenchmarkDotNet.Attributes;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;

namespace SimGraph.Benchmarks;

/// <summary>A write and a flush on the simulated disk, which tracks the data that would survive a power loss.</summary>
public class DiskBenchmarks
{
    private const int Writes = 1024;
    private const int PageBytes = 4096;
    private const int Pages = 64;

    [Benchmark(OperationsPerInvoke = Writes)]
    public long WriteAndFlush() => CompletedRun.Of((_, platform) => WriteAsync(platform)).Steps;

    private static async Task WriteAsync(IPlatform platform)
    {
        byte[] page = new byte[PageBytes];
        await using IFile file = await platform.Disk.OpenAsync("pages", FileOpenMode.CreateNew, CancellationToken.None);
        for (int i = 0; i < Writes; i++)
        {
            page.AsSpan().Fill((byte)i);
            await file.WriteAsync(i % Pages * PageBytes, page, CancellationToken.None);
            await file.FlushAsync(CancellationToken.None);
        }

        byte[] last = new byte[PageBytes];
        int read = await file.ReadAsync((Writes - 1) % Pages * PageBytes, last, CancellationToken.None);
        Invariant.Check(read == PageBytes && page.AsSpan().SequenceEqual(last), "the disk holds the last write");
    }
}
