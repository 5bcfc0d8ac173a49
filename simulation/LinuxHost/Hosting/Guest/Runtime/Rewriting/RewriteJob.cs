using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>An assembly that a guest needs in the cache. The driver passes the job to its <c>RewriterProcess</c>.</summary>
/// <param name="Runtime">The folder of the private runtime.</param>
/// <param name="Key">The key of the result in the cache.</param>
/// <param name="Path">The original file.</param>
/// <param name="Folders">See <see cref="RewrittenAssemblies.Load"/>.</param>
/// <param name="Settings">The <see cref="ProgramPatcher.Settings"/> of the guest.</param>
internal sealed record RewriteJob(string Runtime, string Key, string Path, IReadOnlyList<string> Folders, string Settings)
{
    private static readonly TimeSpan IdleTime = TimeSpan.FromSeconds(10);

    /// <summary>The main loop of the rewriter: reads one job from each line, and repeats that line when the job is done.</summary>
    public static void Serve()
    {
        Dictionary<string, ProgramPatcher> patchers = [];
        using var releaseMemory = new Timer(static _ => GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, true, compacting: true));
        while (Console.ReadLine() is { } line)
        {
            releaseMemory.Change(Timeout.Infinite, Timeout.Infinite);
            RewriteJob job = RecordCodec.Decode<RewriteJob>(line);
            patchers.TryAdd(job.Settings, ProgramPatcher.With(job.Settings));
            job.Execute(patchers[job.Settings]);
            Console.WriteLine(line);
            releaseMemory.Change(IdleTime, Timeout.InfiniteTimeSpan);
        }
    }

    private void Execute(ProgramPatcher patcher)
    {
        ContentCache cache = PrecompiledAssemblies.SourcesOf(Runtime);
        using FileStream? cached = cache.Open(Key);
        try
        {
            if (cached is null)
            {
                cache.Add(Key, RewrittenAssemblies.Encode(patcher.Patch(Path, [.. Folders])));
            }
        }
#pragma warning disable CA1031 // The guest repeats the job, and throws the exception where its program loads the assembly.
        catch (Exception)
#pragma warning restore CA1031
        {
        }
    }
}
