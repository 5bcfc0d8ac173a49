// Precompiling takes a minute or two, and saves each later command some seconds. Later commands use that runtime until .NET or SimGraph is
// updated.

using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Patching;

/// <summary>Runs crossgen2 to restore the precompiled code of patched assemblies.</summary>
internal sealed class ReadyToRunCompiler
{
    private const int Parallelism = 2;
    private static readonly string Architecture = RuntimeInformation.ProcessArchitecture.ToString().ToLowerInvariant();
    private readonly string _program;
    private readonly ContentCache _compiled;

    private ReadyToRunCompiler(string program, string version, string cache)
    {
        _program = program;
        _compiled = new ContentCache(Path.Join(cache, "compiled"), CacheLimits.Compiled);
        Version = version;
    }

    public static string Package => $"microsoft.netcore.app.crossgen2.linux-{Architecture}";

    public string Version { get; }

    /// <summary>Like <see cref="Find"/>, but downloads a missing compiler. Returns null if that fails.</summary>
    public static ReadyToRunCompiler? Ensure(
        string runtimeVersion, string cache, Action<string> progress, CancellationToken cancellation)
    {
        var download = new PackageDownload(Package, runtimeVersion)
        {
            Title = $"crossgen2-{runtimeVersion}",
            Purpose = "hosted programs start faster",
        };
        return Find(runtimeVersion, cache) ?? (download.Try(cache, progress, cancellation) ? Find(runtimeVersion, cache) : null);
    }

    /// <summary>Finds the newest compiler in the user's package folder that targets this runtime, or returns null.</summary>
    /// <param name="runtimeVersion">The version of the shared framework.</param>
    /// <param name="cache">The cache folder, in which compiled assemblies are kept.</param>
    public static ReadyToRunCompiler? Find(string runtimeVersion, string cache)
    {
        string package = Path.Join(PackageDownload.Folder, Package);
        string major = runtimeVersion[..(runtimeVersion.IndexOf('.', StringComparison.Ordinal) + 1)];
        return !Directory.Exists(package) ? null : Directory.GetDirectories(package, major + "*")
            .Select(folder => new ReadyToRunCompiler(Path.Join(folder, "tools", "crossgen2"), Path.GetFileName(folder), cache))
            .Where(compiler => File.Exists(compiler._program))
            .MaxBy(compiler => System.Version.TryParse(compiler.Version, out Version? version) ? version : new Version());
    }

    /// <summary>An assembly that fails to compile is left unchanged and reported to <paramref name="progress"/>.</summary>
    public void Compile(IReadOnlyList<string> assemblies, string[] arguments, Action<string> progress, CancellationToken cancellation)
    {
        // Starts with the largest assembly, which takes longer than all the others together.
        string[] order = [.. assemblies.OrderByDescending(file => new FileInfo(file).Length)];
        var options = new ParallelOptions { MaxDegreeOfParallelism = Parallelism, CancellationToken = cancellation };
        var failures = new ConcurrentQueue<string>();
        Parallel.ForEach(Partitioner.Create(order, EnumerablePartitionerOptions.NoBuffering), options, file =>
        {
            if (Compile(file, arguments, cancellation) is { } error)
            {
                failures.Enqueue($"{Path.GetFileName(file)} is not precompiled: {error}");
            }
        });
        foreach (string failure in failures)
        {
            progress(failure);
        }
    }

    /// <summary>Returns an error message, or null on success.</summary>
    private string? Compile(string file, string[] arguments, CancellationToken cancellation)
    {
        string compiled = file + ".compiled";
        try
        {
            // Outside a version bubble, compiled code does not depend on the builds of the assemblies that it calls.
            string? key = arguments.Contains("--inputbubble") ? null : ContentCache.KeyOf(File.ReadAllBytes(file), Version, Architecture);
            if (key is null || !_compiled.TryCopy(key, compiled))
            {
                if (Run(file, compiled, arguments, cancellation) is { } error)
                {
                    File.Delete(compiled);
                    return error;
                }

                if (key is not null)
                {
                    _compiled.Add(key, File.ReadAllBytes(compiled));
                }
            }

            File.Move(compiled, file, overwrite: true);
            return null;
        }
        catch (IOException e)
        {
            return e.Message;
        }
    }

    private string? Run(string file, string compiled, string[] arguments, CancellationToken cancellation)
    {
        string folder = Path.GetDirectoryName(file)!;
        string[] all =
        [
            file, "--out", compiled, "--reference", Path.Join(folder, "*.dll"), "--targetos", "linux", "--targetarch", Architecture,
            "--optimize", .. arguments,
        ];

        // The compiler frees and allocates much memory for each method. It is faster if it keeps that memory, and collects garbage rarely.
        var settings = new Dictionary<string, string>
        {
            ["DOTNET_gcServer"] = "0",
            ["DOTNET_GCgen0size"] = "4000000",
            ["DOTNET_gcConcurrent"] = "0",
            ["MALLOC_TRIM_THRESHOLD_"] = $"{256 << 20}",
        };
        (int code, string output, string error) = ToolProcess.Run(_program, all, folder, cancellation, settings);
        return code == 0 ? null : ToolProcess.ErrorsIn($"{error}\n{output}").FirstOrDefault() ?? $"exit code {code}";
    }
}
