using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Reuse;

/// <summary>Caches the assemblies rewritten by <see cref="StaticsRewriter"/>. Each is rewritten on first load.</summary>
/// <param name="patcher">Provides the hook type of the runtime.</param>
/// <param name="frameworks">The framework folders of the private runtime. The first contains the core library.</param>
internal sealed class ReusableAssemblies(ProgramPatcher patcher, string[] frameworks)
{
    private readonly string _cache = Path.GetFullPath(Path.Join(frameworks[0], "../../..", "reusable"));
    private readonly Dictionary<string, PatchedAssembly> _programs = new(StringComparer.Ordinal);

    /// <summary>The path of a rewritten framework assembly, which is kept with the private runtime.</summary>
    public string OfFramework(string path)
    {
        string cached = Path.Join(_cache, Path.GetFileName(path));
        if (!File.Exists(cached))
        {
            Directory.CreateDirectory(_cache);
            string temporary = RuntimeCache.Temporary(cached);
            File.WriteAllBytes(temporary, Rewrite(new PatchedAssembly(File.ReadAllBytes(path), null), frameworks).Code);
            File.Move(temporary, cached, overwrite: true);
        }

        return cached;
    }

    /// <param name="path">The path of one of the program's assemblies.</param>
    /// <param name="patched">The patched replacement for that file, or null.</param>
    /// <param name="folders">The folders of the assemblies that it may reference.</param>
    public PatchedAssembly OfProgram(string path, PatchedAssembly? patched, params string[] folders)
    {
        if (!_programs.TryGetValue(path, out PatchedAssembly? rewritten))
        {
            string symbols = Path.ChangeExtension(path, ".pdb");
            patched ??= new PatchedAssembly(File.ReadAllBytes(path), File.Exists(symbols) ? File.ReadAllBytes(symbols) : null);
            _programs[path] = rewritten = Rewrite(patched, [.. folders, .. frameworks]);
        }

        return rewritten;
    }

    private PatchedAssembly Rewrite(PatchedAssembly original, string[] folders)
    {
        using IAssemblyResolver resolver = FrameworkFolder.Resolve(folders);
        using var code = new MemoryStream();
        using var symbols = new MemoryStream();
        var reading = new ReaderParameters { AssemblyResolver = resolver };
        var writing = new WriterParameters();
        if (original.Symbols is not null)
        {
            (reading.SymbolStream, reading.SymbolReaderProvider) = (new MemoryStream(original.Symbols), new PortablePdbReaderProvider());
            (writing.SymbolStream, writing.SymbolWriterProvider) = (symbols, new PortablePdbWriterProvider());
        }

        using ModuleDefinition module = ModuleDefinition.ReadModule(new MemoryStream(original.Code), reading);
        if (!new StaticsRewriter(module, patcher.Hook).Rewrite())
        {
            return original;
        }

        FrameworkFolder.DropPrecompiledCode(module);
        module.Write(code, writing);
        return new PatchedAssembly(code.ToArray(), original.Symbols is null ? null : symbols.ToArray());
    }
}
