using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.InterceptionPatcher.Rewriting;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.InterceptionPatcher;

/// <summary>Reads one assembly, and rewrites it if it needs that: for the build, and for a run that loads it.</summary>
internal static class AssemblyImages
{
    // The simulator, the test frameworks and their runners are outside all simulated machines. FSharp.Core is for F# what .NET is for C#.
    private static readonly string[] Outside =
    [
        "Microsoft.Coyote", "FsCheck", "FSharp.Core", "xunit", "nunit", "NUnit3", "testcentric", "MSTest", "TUnit", "testhost",
        "coverlet", "Microsoft.Testing", "Microsoft.TestPlatform", "Microsoft.VisualStudio.TestPlatform",
        "Microsoft.VisualStudio.CodeCoverage",
    ];

    // This code runs on the frameworks of the project.
    private static readonly string[] Trusted = $"{AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")}".Split(Path.PathSeparator);
    private static readonly string[] TrustedFolders = [.. Trusted.Select(static file => Path.GetDirectoryName(file)!).Distinct()];

    // They are in shared/NAME/VERSION.
    private static readonly string[] Frameworks =
        Array.FindAll(TrustedFolders, static one => Directory.GetParent(one)?.Parent?.Name == "shared");

    /// <param name="file">The name of an assembly's file.</param>
    /// <param name="isOfProgram">Whether a built program has it, so that even an assembly of SimGraph is not the simulator's.</param>
    public static bool IsOutside(string file, bool isOfProgram = false) => (!isOfProgram && PatchedFiles.IsOfSimGraph(file))
        || Array.Exists(Outside, name => file.StartsWith($"{name}.", StringComparison.OrdinalIgnoreCase));

    /// <summary>Returns the new image and its symbols, or nothing if the assembly needs no change. A run calls this by name.</summary>
    /// <exception cref="NotSupportedException">The assembly cannot be rewritten.</exception>
    public static byte[][] RewriteLoaded(
        string[] folders, Func<string, string?> locate, byte[] image, byte[] symbols, bool isOfProgram, bool isOwn)
    {
        byte[][] parts = [];
        Rewrite(folders, locate, image, symbols, isOwn ? Origin.UnderTest : Origin.Program, isOfProgram, module =>
        {
            using MemoryStream newImage = new(), newSymbols = new();
            module.Write(newImage, !module.HasSymbols ? new()
                : new WriterParameters { SymbolStream = newSymbols, SymbolWriterProvider = new PortablePdbWriterProvider() });
            parts = [newImage.ToArray(), newSymbols.ToArray()];
        });
        return parts;
    }

    /// <param name="folders">Where the assemblies that it uses are, besides those of .NET.</param>
    /// <param name="locate">Returns the file of one that is not there, or null.</param>
    /// <param name="image">The assembly.</param>
    /// <param name="symbols">Its file of symbols, or nothing.</param>
    /// <param name="origin">Whether it is the test assembly, the user's, or any other.</param>
    /// <param name="isOfProgram">Whether a built program has it.</param>
    /// <param name="write">Receives the result, unless the assembly needs no change.</param>
    /// <exception cref="NotSupportedException">The assembly cannot be rewritten.</exception>
    public static void Rewrite(
        string[] folders, Func<string, string?> locate, byte[] image, byte[] symbols, Origin origin, bool isOfProgram,
        Action<ModuleDefinition> write)
    {
        using BaseAssemblyResolver resolver = FrameworkFolder.Resolve([.. folders, .. TrustedFolders]);
        resolver.ResolveFailure += (_, name) => locate(name.FullName) is [_, ..] file
            ? AssemblyDefinition.ReadAssembly(file, new ReaderParameters { AssemblyResolver = resolver, InMemory = true }) : null;
        using var stream = new MemoryStream(image);
        ModuleDefinition? module = null;
        try
        {
            module = ModuleDefinition.ReadModule(stream, new ReaderParameters { AssemblyResolver = resolver });
            if (Change(module, symbols, origin, isOfProgram))
            {
                write(module);
            }
        }
        catch (BadImageFormatException) when (module is null)
        {
            // .NET rejects it too, with its own message.
        }
        catch (Exception failure) when (failure is not (OutOfMemoryException or UnauthorizedAccessException))
        {
            // .NET ignores damaged symbols.
            symbols = symbols is [] ? throw new NotSupportedException(failure.Message, failure) : [];
            Rewrite(folders, locate, image, symbols, origin, isOfProgram, write);
        }
    }

    // The build must also keep an assembly that has been rewritten for another test project.
    private static bool Change(ModuleDefinition module, byte[] symbols, Origin origin, bool isOfProgram)
    {
        origin = origin == Origin.Tests ? origin : OriginOf(module, isOwn: origin == Origin.UnderTest);
        if (origin != Origin.Tests && (IsOutside(FileOf(module), isOfProgram) || module.Assembly.Name.Culture is [_, ..]
            || !(module.HasModuleReferences || AssemblyRewriter.HasStatePerProcess(module, origin))))
        {
            return false;
        }

        ReadSymbols(module, symbols);
        if (module.GetType(PatchedFiles.BridgeType) is null)
        {
            AssemblyRewriter.Rewrite(module, origin);
        }

        if (module.Attributes.HasFlag(ModuleAttributes.ILLibrary))
        {
            FrameworkFolder.DropPrecompiledCode(module);
        }

        return true;
    }

    private static string FileOf(ModuleDefinition module) => $"{module.Assembly.Name.Name}.dll";

    // A package may be a newer version of an assembly of the framework.
    private static Origin OriginOf(ModuleDefinition module, bool isOwn)
    {
        string name = module.Assembly.Name.Name;
        bool isOfDotNet = module.Assembly.CustomAttributes.Any(IsProductOfDotNet);
        return isOfDotNet && Array.Exists(Frameworks, folder => File.Exists(Path.Join(folder, FileOf(module)))) ? Origin.Framework
            : (isOwn || PatchedFiles.NamesIn(PatchedFiles.UnderTestOption).Contains(name))
                && !PatchedFiles.NamesIn(PatchedFiles.SharedOption).Contains(name) && name != "SimGraph.Checks" ? Origin.UnderTest
            : isOfDotNet ? Origin.PackageOfDotNet : Origin.Program;
    }

    private static bool IsProductOfDotNet(CustomAttribute attribute) => attribute is
    { AttributeType.Name: "AssemblyProductAttribute", ConstructorArguments: [{ Value: "Microsoft® .NET" or "Microsoft ASP.NET Core" }] };

    // Only portable symbols can be written on every system. Others are of no use to .NET on Linux and macOS either.
    private static void ReadSymbols(ModuleDefinition module, byte[] symbols)
    {
        if (module.GetDebugHeader().Entries.Any(static entry => entry.Directory.Type == ImageDebugType.EmbeddedPortablePdb))
        {
            module.ReadSymbols(
                new EmbeddedPortablePdbReaderProvider().GetSymbolReader(module, FileOf(module)), throwIfSymbolsAreNotMaching: false);
        }
        else if (symbols.AsSpan().StartsWith("BSJB"u8))
        {
            module.ReadSymbols(
                new PortablePdbReaderProvider().GetSymbolReader(module, new MemoryStream(symbols)), throwIfSymbolsAreNotMaching: false);
        }
    }
}
