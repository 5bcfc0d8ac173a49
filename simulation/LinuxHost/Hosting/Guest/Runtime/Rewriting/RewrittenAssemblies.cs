// A cached file is the rewritten assembly, followed by its symbols and their length. The runtime ignores the bytes after an image, so a
// file without symbols is loaded in place. Empty content records that the assembly needs no change.

using System.Reflection;
using System.Runtime.Loader;
using System.Text;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Patching;
using SimGraph.InterceptionPatcher.Effects;
using SimGraph.Simulation.Interception.Races.Detection;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Loads assemblies as <see cref="ProgramPatcher"/> rewrites them, from a cache that all processes of the user share.</summary>
internal sealed class RewrittenAssemblies
{
    private readonly ProgramPatcher _patcher;
    private readonly ContentCache _cache;
    private readonly AssemblyKeys _keys;
    private readonly PrecompiledAssemblies _precompiled;
    private readonly string _runtime;
    private Func<string, bool>? _rewriter;

    /// <param name="patcher">Rewrites the assemblies that are not in the cache.</param>
    /// <param name="runtime">The folder of the private runtime. Its name identifies the framework, the patcher and the handlers.</param>
    /// <param name="rewriter">Waits while another process executes a <see cref="RewriteJob"/>. False if this thread cannot ask it.</param>
    public RewrittenAssemblies(ProgramPatcher patcher, string runtime, Func<string, bool>? rewriter = null)
    {
        (_patcher, _runtime, _rewriter) = (patcher, runtime, rewriter);
        _cache = PrecompiledAssemblies.SourcesOf(runtime);
        _precompiled = new PrecompiledAssemblies(runtime);
        var effects = new ContentCache(Path.Join(runtime, "effects"), CacheLimits.Effects);
        CallPlans = new CallPlans(
            new FrameworkEffects(patcher.Frameworks, EffectAnalysis.Create, (name, compute) => Cached(effects, name, compute)));

        // Rewritten code also depends on parts of the simulator outside the patcher. The compiler derives this id from all its inputs.
        Guid simulator = typeof(RewrittenAssemblies).Module.ModuleVersionId;
        string settings = $"{Path.GetFileName(runtime)} {simulator} {patcher.Versions} {patcher.ResetsStatics}";
        _keys = new AssemblyKeys(settings, patcher.FindsRaces, patcher.KeepsFrames)
        {
            ShowsOwners = patcher.ShowsOwners,
        };
    }

    /// <summary>What the race detector knows about the methods of these frameworks.</summary>
    public CallPlans CallPlans { get; }

    public bool ResetsStatics => _patcher.ResetsStatics;

    public bool IsOwn(string path) => _patcher.Own.Contains(path);

    /// <param name="context">Receives the assembly.</param>
    /// <param name="path">The original file.</param>
    /// <param name="folders">The folders of the program in which its references are found; none for an assembly of the framework.</param>
    public Assembly Load(AssemblyLoadContext context, string path, string[] folders)
    {
        byte[] content = [];
        if (_patcher.MayChange(path, isFramework: folders is []))
        {
            string key = _keys.Of(path, folders);
            using FileStream? cached = _cache.Open(key) ?? AskRewriter(key, path, folders);
            if (cached is null)
            {
                _cache.Add(key, content = Encode(_patcher.Patch(path, folders)));
            }
            else if (cached.Length > ContentCache.ChecksumBytes && !HasSymbols(cached))
            {
                // Precompiled code may run class constructors at other times, unless they have been replaced with explicit calls.
                bool mayBePrecompiled = ResetsStatics && StaticsRewriter.Applies(Path.GetFileNameWithoutExtension(path));

                // Maps the file, so all processes share its memory.
                return context.LoadFromAssemblyPath((mayBePrecompiled ? _precompiled.Find(key, path) : null) ?? cached.Name);
            }
            else
            {
                cached.Position = 0;
                cached.ReadExactly(content = new byte[cached.Length - ContentCache.ChecksumBytes]);
            }
        }

        return content is [] ? context.LoadFromAssemblyPath(path) : Decode(context, content);
    }

    public static byte[] Encode(PatchedAssembly? patched) =>
        patched is null ? [] : [.. patched.Code, .. patched.Symbols ?? [], .. BitConverter.GetBytes(patched.Symbols?.Length ?? 0)];

    private FileStream? AskRewriter(string key, string path, string[] folders)
    {
        if (_rewriter?.Invoke(RecordCodec.Encode(new RewriteJob(_runtime, key, path, folders, _patcher.Settings))) != true)
        {
            return null;
        }

        // With a cache that is full or read-only, each further assembly would be rewritten twice.
        FileStream? result = _cache.Open(key);
        _rewriter = result is null ? null : _rewriter;
        return result;
    }

    private static Assembly Decode(AssemblyLoadContext context, byte[] content)
    {
        int symbols = BitConverter.ToInt32(content.AsSpan(^sizeof(int)));
        int code = content.Length - sizeof(int) - symbols;
        return context.LoadFromStream(new MemoryStream(content, 0, code), symbols == 0 ? null : new MemoryStream(content, code, symbols));
    }

    private static bool HasSymbols(FileStream file)
    {
        Span<byte> length = stackalloc byte[sizeof(int)];
        file.Position = file.Length - ContentCache.ChecksumBytes - length.Length;
        file.ReadExactly(length);
        return BitConverter.ToInt32(length) != 0;
    }

    private string Cached(ContentCache cache, string name, Func<string> compute)
    {
        string[] versions = Array.ConvertAll(_patcher.Frameworks, static folder => Path.GetFileName(folder));
        string key = ContentCache.KeyOf([], [name, typeof(RewrittenAssemblies).Module.ModuleVersionId.ToString(), .. versions]);
        using FileStream? cached = cache.Open(key);
        if (cached is null)
        {
            string text = compute();
            cache.Add(key, Encoding.UTF8.GetBytes(text));
            return text;
        }

        byte[] content = new byte[cached.Length - ContentCache.ChecksumBytes];
        cached.ReadExactly(content);
        return Encoding.UTF8.GetString(content);
    }
}
