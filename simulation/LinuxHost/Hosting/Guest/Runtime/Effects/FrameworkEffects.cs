using System.Text;
using Mono.Cecil;
using SimGraph.Hosting.Model.Cache;

namespace SimGraph.Hosting.Guest.Runtime.Effects;

/// <summary>Supplies the results of <see cref="TypeAnalysis"/>. Reading code is slow, so processes share them in a cache.</summary>
/// <param name="frameworks">The folders of the frameworks; later ones take precedence.</param>
/// <param name="cache">Null if every result is computed.</param>
internal sealed class FrameworkEffects(string[] frameworks, ContentCache? cache)
{
    private readonly Dictionary<string, MemberUse[]> _tables = [];
    private readonly Dictionary<string, string?> _files = [];

    private IAssemblyResolver Modules => field ??= new Resolver(FileOf);

    public bool Contains(string assembly) => FileOf(assembly) is not null;

    /// <summary>Returns nothing for a type outside the frameworks. See <see cref="TypeAnalysis"/> for the overridden methods.</summary>
    public MemberUse[] Of(string assembly, string type, string[] overridden)
    {
        string name = $"{assembly} {type} {string.Join(' ', overridden)}";
        if (!_tables.TryGetValue(name, out MemberUse[]? table))
        {
            string text = Contains(assembly) ? Cached(name, () => Analyze(assembly, type, overridden)) : string.Empty;
            _tables[name] = table = Array.ConvertAll(text.Split('\n', StringSplitOptions.RemoveEmptyEntries), MemberUse.Parse);
        }

        return table;
    }

    private string? FileOf(string assembly)
    {
        if (!_files.TryGetValue(assembly, out string? file))
        {
            string[] candidates = Array.ConvertAll(frameworks, folder => Path.Join(folder, $"{assembly}.dll"));
            _files[assembly] = file = Array.FindLast(candidates, File.Exists);
        }

        return file;
    }

    private string Cached(string name, Func<string> compute)
    {
        Guid simulator = typeof(FrameworkEffects).Module.ModuleVersionId;
        string[] versions = Array.ConvertAll(frameworks, static folder => Path.GetFileName(folder));
        string key = ContentCache.KeyOf([], [name, simulator.ToString(), .. versions]);
        using FileStream? cached = cache?.Open(key);
        if (cached is null)
        {
            string text = compute();
            cache?.Add(key, Encoding.UTF8.GetBytes(text));
            return text;
        }

        byte[] content = new byte[cached.Length - ContentCache.ChecksumBytes];
        cached.ReadExactly(content);
        return Encoding.UTF8.GetString(content);
    }

    private string Analyze(string assembly, string type, string[] overridden)
    {
        try
        {
            // A package that replaces an assembly of the framework may have further types.
            TypeDefinition? found = Modules.Resolve(new AssemblyNameReference(assembly, version: null)).MainModule.GetType(type);
            return found is null ? string.Empty : string.Join('\n', new TypeAnalysis(found, overridden).Run());
        }
        catch (AssemblyResolutionException)
        {
            // The class uses an optional assembly that the framework does not contain.
            return string.Empty;
        }
    }

    // Keeps no file open, so that an assembly needs no disposal.
    private sealed class Resolver(Func<string, string?> fileOf) : IAssemblyResolver
    {
        private readonly Dictionary<string, AssemblyDefinition> _read = [];

        public AssemblyDefinition Resolve(AssemblyNameReference name)
        {
            if (!_read.TryGetValue(name.Name, out AssemblyDefinition? assembly))
            {
                string file = fileOf(name.Name) ?? throw new AssemblyResolutionException(name);
                var reading = new ReaderParameters { InMemory = true, AssemblyResolver = this };
                _read[name.Name] = assembly = AssemblyDefinition.ReadAssembly(file, reading);
            }

            return assembly;
        }

        public AssemblyDefinition Resolve(AssemblyNameReference name, ReaderParameters parameters) => Resolve(name);

        public void Dispose() => _read.Clear();
    }
}
