// P/Invokes in a program's own assemblies bypass the framework. Those that NativeLibraries does not list are refused when called, because
// the effects of a native library are unknown. The program's files are not modified.

using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;
using Mono.Cecil;
using Mono.Cecil.Cil;
using ModuleDefinition = Mono.Cecil.ModuleDefinition;

namespace SimGraph.Hosting.Patching;

/// <summary>Patches assemblies of hosted programs in memory.</summary>
internal sealed class ProgramPatcher
{
    private readonly Dictionary<string, PatchedAssembly?> _patched = new(StringComparer.Ordinal);
    private readonly string[] _frameworks;
    private readonly bool _findsRaces;

    /// <param name="findsRaces">Whether to insert <see cref="SwitchPoints"/> into the program and its packages.</param>
    /// <param name="frameworks">The framework folders of the private runtime. The first contains the core library.</param>
    public ProgramPatcher(bool findsRaces, params string[] frameworks)
    {
        _findsRaces = findsRaces;
        _frameworks = frameworks;
    }

    /// <summary>Read on first use: most programs need no patch.</summary>
    public HookType Hook => field ??= HookType.Of(ModuleDefinition.ReadModule(Path.Join(_frameworks[0], "System.Private.CoreLib.dll")));

    /// <summary>Returns the assemblies that needed a patch, keyed by path.</summary>
    public IReadOnlyDictionary<string, PatchedAssembly> PatchFolder(string folder)
    {
        var patched = new Dictionary<string, PatchedAssembly>(StringComparer.Ordinal);
        foreach (string path in Directory.GetFiles(folder, "*.dll"))
        {
            if (!_patched.TryGetValue(path, out PatchedAssembly? assembly))
            {
                _patched[path] = assembly = NeedsPatch(path) ? Patch(path) : null;
            }

            if (assembly is not null)
            {
                patched.Add(path, assembly);
            }
        }

        return patched;
    }

    private bool GetsSwitchPoints(string path) => _findsRaces && !SwitchPoints.IsFramework(path, _frameworks);

    private bool NeedsPatch(string path)
    {
        try
        {
            using var image = new PEReader(File.OpenRead(path));
            return image.HasMetadata && (GetsSwitchPoints(path) || image.GetMetadataReader().GetTableRowCount(TableIndex.ModuleRef) > 0);
        }
        catch (BadImageFormatException)
        {
            // A native library.
            return false;
        }
    }

    private PatchedAssembly Patch(string path)
    {
        // Writing a parameter's default value requires its type, which may be an enum in another assembly.
        using IAssemblyResolver resolver = FrameworkFolder.Resolve([Path.GetDirectoryName(path)!, .. _frameworks]);
        bool getsSwitchPoints = GetsSwitchPoints(path);
        bool hasSymbols = getsSwitchPoints && !SwitchPoints.IsPackage(path);
        var reading = new ReaderParameters
        {
            AssemblyResolver = resolver,
            ReadSymbols = hasSymbols,
            ThrowIfSymbolsAreNotMatching = false,
        };
        using ModuleDefinition module = ModuleDefinition.ReadModule(path, reading);
        if (getsSwitchPoints)
        {
            new SwitchPoints(module, Hook, SwitchPoints.IsPackage(path)).Insert();
        }

        new NativeCallStubs(module, Hook).Insert();
        using var code = new MemoryStream();
        if (!hasSymbols)
        {
            module.Write(code);
            return new PatchedAssembly(code.ToArray(), null);
        }

        using var symbols = new MemoryStream();
        module.Write(code, new WriterParameters { SymbolStream = symbols, SymbolWriterProvider = new PortablePdbWriterProvider() });
        return new PatchedAssembly(code.ToArray(), symbols.ToArray());
    }
}
