using System.Runtime.InteropServices;
using Mono.Cecil;
using SimGraph.Simulation.Exploration;

namespace SimGraph.InterceptionPatcher.Editing;

/// <summary>A copy of the shared framework, whose assemblies are read and replaced.</summary>
internal sealed class FrameworkFolder(string path) : IDisposable
{
    private readonly BaseAssemblyResolver _resolver = Resolve(path);

    public string[] Assemblies
        => [.. Directory.GetFiles(path, "*.dll").Select(file => Path.GetFileName(file)).Order(StringComparer.Ordinal)];

    public static BaseAssemblyResolver Resolve(params string[] folders)
    {
        // By default the resolver also searches the current folder.
        var resolver = new DefaultAssemblyResolver();
        foreach (string folder in resolver.GetSearchDirectories())
        {
            resolver.RemoveSearchDirectory(folder);
        }

        foreach (string folder in folders)
        {
            resolver.AddSearchDirectory(folder);
        }

        return resolver;
    }

    public ModuleDefinition Read(string file)
        => ModuleDefinition.ReadModule(Path.Join(path, file), new ReaderParameters { InMemory = true, AssemblyResolver = _resolver });

    /// <summary>Lets a module be written as plain IL: its precompiled code would still contain the old calls.</summary>
    public static void DropPrecompiledCode(ModuleDefinition module)
    {
        module.Attributes |= ModuleAttributes.ILOnly;
        module.Attributes &= ~(ModuleAttributes.Required32Bit | ModuleAttributes.Preferred32Bit);
        module.Architecture = RuntimeInformation.ProcessArchitecture == Architecture.Arm64
            ? TargetArchitecture.ARM64 : TargetArchitecture.AMD64;
    }

    /// <summary>Writes a changed module over its file, and returns the path.</summary>
    public string Replace(ModuleDefinition module, string file)
    {
        DropPrecompiledCode(module);

        // Writes a new file, since the old one may be a link.
        string replaced = Path.Join(path, file);
        using var written = new MemoryStream();
        module.Write(written);
        WholeFile.Write(replaced, written.ToArray());
        return replaced;
    }

    public void Dispose() => _resolver.Dispose();
}
