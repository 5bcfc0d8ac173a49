using System.Runtime.InteropServices;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.CoyoteRewriter;

/// <summary>An assembly that is read into memory with its symbols, if it has any.</summary>
internal sealed class ModuleFile : IDisposable
{
    private readonly DefaultAssemblyResolver _resolver = new();

    internal ModuleFile(string path)
    {
        _resolver.AddSearchDirectory(Path.GetDirectoryName(Path.GetFullPath(path)));
        _resolver.AddSearchDirectory(RuntimeEnvironment.GetRuntimeDirectory());
        string symbols = Path.ChangeExtension(path, "pdb");
        Module = ModuleDefinition.ReadModule(path, new ReaderParameters
        {
            AssemblyResolver = _resolver,
            InMemory = true,
            SymbolStream = File.Exists(symbols) ? new MemoryStream(File.ReadAllBytes(symbols)) : null,
            SymbolReaderProvider = new DefaultSymbolReaderProvider(throwIfNoSymbol: false),
            ThrowIfSymbolsAreNotMatching = false,
        });
    }

    internal ModuleDefinition Module { get; }

    public void Dispose()
    {
        Module.Dispose();
        _resolver.Dispose();
    }

    /// <summary>Embedded symbols get a file of their own.</summary>
    internal void Save(string path)
    {
        // The old file may be a link to that of a package, which must not change.
        File.Delete(path);
        Module.Write(path, new WriterParameters { SymbolWriterProvider = Module.HasSymbols ? new PortablePdbWriterProvider() : null });
    }
}
