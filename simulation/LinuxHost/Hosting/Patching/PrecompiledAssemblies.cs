// Precompiling an assembly costs as much as many processes spend on compiling the few methods that they use. So the processes of runs count
// their loads, and a later parent process precompiles the assemblies that were loaded often.
//
// The code is not optimized, like the first code of the JIT compiler. It therefore has the same stack frames and keeps objects alive for as
// long, and the runtime still optimizes hot methods.

using System.Collections.Concurrent;
using System.Reflection;
using SimGraph.Hosting.Model.Cache;

namespace SimGraph.Hosting.Patching;

/// <summary>Precompiled copies of the rewritten assemblies that are loaded often, shared by all processes.</summary>
/// <param name="runtime">The folder of the private runtime, which also contains the copies.</param>
internal sealed class PrecompiledAssemblies(string runtime)
{
    /// <summary>Precompiling costs as much as it saves in about 90 loads. A cache that is soon discarded should not reach this.</summary>
    public const int LoadsMin = 256;

    private readonly string _root = Path.Join(runtime, "precompiled");
    private readonly ContentCache _code = new(Path.Join(runtime, "precompiled", "code"), CacheLimits.Precompiled);

    // Threads of the runtime also load assemblies.
    private readonly ConcurrentDictionary<string, int> _copies = [];

    private string Loads => Path.Join(_root, "loads");

    /// <summary>Returns the cache of the rewritten assemblies, from which the copies are compiled.</summary>
    public static ContentCache SourcesOf(string runtime) =>
        new(Path.Join(Path.GetDirectoryName(runtime), "rewritten"), CacheLimits.Rewritten);

    /// <summary>Returns a path of the precompiled copy that this process has not used yet. Without a copy, counts the load.</summary>
    /// <param name="key">The key of the rewritten assembly.</param>
    /// <param name="original">The file from which it was made.</param>
    public string? Find(string key, string original)
    {
        using FileStream? code = _code.Open(key);
        if (code is null)
        {
            CacheFiles.Try(() => CountLoad(key, original));
            return null;
        }

        // The runtime uses precompiled code only once per file path.
        string link = Path.Join(_root, $"{_copies.AddOrUpdate(key, 0, static (_, count) => count + 1)}");
        return CacheFiles.EnsureLink(link, "code") ? Path.Join(link, key) : null;
    }

    /// <summary>Precompiles the assemblies that have been loaded often enough. A cache that is read-only or full keeps nothing.</summary>
    public void CompileFrequent(ReadyToRunCompiler compiler, Action<string> progress, CancellationToken cancellation)
    {
        string temporary = CacheFiles.Temporary(runtime);
        CacheFiles.Try(() =>
        {
            try
            {
                Compile(ClaimFrequent(temporary), compiler, progress, cancellation);
            }
            finally
            {
                if (Directory.Exists(temporary))
                {
                    Directory.Delete(temporary, recursive: true);
                }
            }
        });
    }

    private void CountLoad(string key, string original)
    {
        // Without a compiler, nothing resets a count.
        const int CountBytesMax = LoadsMin * 512;
        var count = new FileInfo(Path.Join(Loads, key));
        if (!count.Exists)
        {
            Directory.CreateDirectory(Loads);
            ContentCache.RemoveOld(Loads, CacheLimits.LoadCounts);
        }

        if (!count.Exists || count.Length < CountBytesMax)
        {
            File.AppendAllLines(count.FullName, [Path.GetDirectoryName(original)!]);
        }
    }

    private void Compile(List<Input> inputs, ReadyToRunCompiler compiler, Action<string> progress, CancellationToken cancellation)
    {
        if (inputs is [])
        {
            return;
        }

        progress($"Precompiling {inputs.Count} assemblies that runs load often; this happens once.");

        // The compiler prefers the rewritten assemblies beside its input. It leaves a method to the JIT compiler if a reference is missing.
        IEnumerable<string> folders = Directory.GetDirectories(Path.Join(runtime, "shared")).SelectMany(Directory.GetDirectories)
            .Concat(inputs.Select(static input => input.Origin).Where(Directory.Exists)).Distinct();
        string[] arguments = ["--Od", .. folders.SelectMany(static folder => (string[])["--reference", Path.Join(folder, "*.dll")])];
        compiler.Compile([.. inputs.Select(static input => input.File)], arguments, progress, cancellation);
        inputs.ForEach(input => _code.Add(input.Key, File.ReadAllBytes(input.File)));
    }

    /// <summary>Copies the assemblies to a folder, and removes their counts so that no other process compiles them too.</summary>
    private List<Input> ClaimFrequent(string folder)
    {
        ContentCache rewritten = SourcesOf(runtime);
        List<Input> inputs = [];
        foreach (string loads in Directory.Exists(Loads) ? Directory.GetFiles(Loads) : [])
        {
            CacheFiles.Try(() =>
            {
                string key = Path.GetFileName(loads);
                string[] origins = File.ReadAllLines(loads);
                using FileStream? assembly = origins.Length < LoadsMin ? null : rewritten.Open(key);
                if (assembly is not null)
                {
                    // Fails for a second version of an assembly, which is left for the next time.
                    string file = Path.Join(folder, $"{AssemblyName.GetAssemblyName(assembly.Name).Name}.dll");
                    Directory.CreateDirectory(folder);
                    File.Copy(assembly.Name, file);
                    File.Move(loads, Path.Join(folder, key));
                    inputs.Add(new Input(key, file, origins[^1]));
                }
            });
        }

        return inputs;
    }

    private sealed record Input(string Key, string File, string Origin);
}
