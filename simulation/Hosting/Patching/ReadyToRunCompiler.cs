using System.Collections.Concurrent;
using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;

namespace SimGraph.Hosting.Patching;

/// <summary>
/// Runs crossgen2 to restore the precompiled code of patched assemblies. NuGet downloads it for any project that is published with
/// <c>PublishReadyToRun</c>.
/// </summary>
internal sealed class ReadyToRunCompiler
{
    private const int Parallelism = 2;
    private static readonly string Architecture = RuntimeInformation.ProcessArchitecture.ToString().ToLowerInvariant();
    private readonly string _program;
    private readonly ContentCache _compiled;

    private ReadyToRunCompiler(string program, string version, string cache)
    {
        _program = program;
        _compiled = new ContentCache(Path.Join(cache, "compiled"));
        Version = version;
    }

    public static string Package => $"microsoft.netcore.app.crossgen2.linux-{Architecture}";

    public string Version { get; }

    /// <summary>Finds the newest compiler in the user's package folder that targets this runtime, or returns null.</summary>
    /// <param name="runtimeVersion">The version of the shared framework.</param>
    /// <param name="cache">The cache folder, in which compiled assemblies are kept.</param>
    public static ReadyToRunCompiler? Find(string runtimeVersion, string cache)
    {
        string packages = Environment.GetEnvironmentVariable("NUGET_PACKAGES")
            ?? Path.Join(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget", "packages");
        string package = Path.Join(packages, Package);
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
                    _compiled.Add(key, compiled);
                }
            }

            File.Move(compiled, file, overwrite: true);
            return null;
        }
        catch (Exception e) when (e is IOException or Win32Exception)
        {
            return e.Message;
        }
    }

    private string? Run(string file, string compiled, string[] arguments, CancellationToken cancellation)
    {
        var start = new ProcessStartInfo(_program)
        {
            ArgumentList =
            {
                file, "--out", compiled, "--reference", Path.Join(Path.GetDirectoryName(file), "*.dll"),
                "--targetos", "linux", "--targetarch", Architecture, "--optimize",
            },
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        Array.ForEach(arguments, start.ArgumentList.Add);
        using Process process = Process.Start(start)!;
        using CancellationTokenRegistration kill = cancellation.Register(process.Kill);
        var outputLines = new ConcurrentQueue<string>();
        process.OutputDataReceived += (_, line) => outputLines.Enqueue(line.Data ?? "");
        process.ErrorDataReceived += (_, line) => outputLines.Enqueue(line.Data ?? "");
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        process.WaitForExit();
        cancellation.ThrowIfCancellationRequested();
        return process.ExitCode == 0 ? null : outputLines.FirstOrDefault(line => line.Length > 0) ?? $"exit code {process.ExitCode}";
    }
}
