// P/Invokes in a program's own assemblies bypass the framework. Those that NativeLibraries does not list are refused when called, because
// the effects of a native library are unknown. The program's files are not modified.
//
// SimGraph rewrites assemblies, so method bodies, metadata tokens and the order of types can differ, and P/Invokes appear as ordinary
// methods. Where static fields are reset between runs, the framework's types have no TypeInitializer. A stack trace lacks dynamic methods,
// and the frames of libraries that could be inlined.

using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;
using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Patching;
using SimGraph.InterceptionPatcher.Accesses;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.Simulation.Kernel;
using MethodDefinition = Mono.Cecil.MethodDefinition;
using ModuleDefinition = Mono.Cecil.ModuleDefinition;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Rewrites the assemblies that hosted processes load.</summary>
/// <param name="frameworks">Folders of the private runtime. The first contains the core library; later ones take precedence.</param>
internal sealed class ProgramPatcher(params string[] frameworks)
{
    /// <summary>Whether to insert <see cref="SwitchPoints"/> into the program and its packages.</summary>
    public bool FindsRaces { get; init; }

    /// <summary>Whether to apply <see cref="StaticsRewriter"/>, which also changes the assemblies of the framework.</summary>
    public bool ResetsStatics { get; init; }

    /// <summary>
    /// With <see cref="FindsRaces"/>, whether the program's own methods are never inlined. The signature of a failed test names the
    /// innermost of them, which a warm process would otherwise lose. Their state machines also stay unoptimized, to keep their lines.
    /// </summary>
    public bool KeepsFrames { get; init; }

    /// <summary>Whether to insert <see cref="OwnerPoints"/> into the program's own assemblies, and into those of the host.</summary>
    public bool ShowsOwners { get; init; }

    public OwnAssemblies Own { get; } = new();

    public string[] Frameworks => frameworks;

    /// <summary>The versions of the frameworks, on which the rewritten code depends.</summary>
    public string Versions => string.Join(' ', frameworks.Select(Path.GetFileName));

    /// <summary>The text from which <see cref="With"/> creates an equal patcher in another process.</summary>
    public string Settings => RecordCodec.Encode(new Options(frameworks, FindsRaces, ResetsStatics, KeepsFrames, ShowsOwners));

    // Read on first use: most programs need no patch.
    private HookType Hook => field ??= HookType.Of(ModuleDefinition.ReadModule(Path.Join(frameworks[0], "System.Private.CoreLib.dll")));

    public static ProgramPatcher With(string settings)
    {
        Options options = RecordCodec.Decode<Options>(settings);
        return new ProgramPatcher([.. options.Frameworks])
        {
            FindsRaces = options.FindsRaces,
            ResetsStatics = options.ResetsStatics,
            KeepsFrames = options.KeepsFrames,
            ShowsOwners = options.ShowsOwners,
        };
    }

    /// <summary>A quick test, which does not read the assembly's code.</summary>
    public bool MayChange(string path, bool isFramework) => IsUnpatchedJson(path, isFramework)
        || GetsResets(path) || GetsOnlyOrderPoints(path, isFramework) || GetsHostPoints(path) || (!isFramework && NeedsPatch(path));

    /// <summary>Returns null if the assembly needs no change.</summary>
    /// <param name="path">The original file.</param>
    /// <param name="folders">The folders of the program in which its references are found; none for an assembly of the framework.</param>
    public PatchedAssembly? Patch(string path, params string[] folders)
    {
        // Writing a parameter's default value requires its type, which may be an enum in another assembly.
        using IAssemblyResolver resolver = FrameworkFolder.Resolve([.. folders, .. Enumerable.Reverse(frameworks)]);
        try
        {
            return Patch(path, folders is [], resolver, keepsSymbols: folders is not []);
        }
        catch (Exception exception) when (exception is AssemblyResolutionException or InvalidOperationException or BadImageFormatException)
        {
            // The symbols are damaged, or describe a constant of an assembly that is missing.
            return Patch(path, folders is [], resolver, keepsSymbols: false);
        }
    }

    private bool GetsSwitchPoints(string path) => FindsRaces && !SwitchPoints.IsFramework(path, frameworks);

    private bool GetsOnlyOrderPoints(string path, bool isFramework) => FindsRaces && OrderPoints.Applies(path) && !GetsSwitchPoints(path)
        && (Path.GetFileName(path) != JsonClock.File || IsUnpatchedJson(path, isFramework));

    // The private runtime has its JSON library patched, unlike a package or an earlier framework, whose folder names another version.
    private bool IsUnpatchedJson(string path, bool isFramework) => Path.GetFileName(path) == JsonClock.File
        && !(isFramework && Path.GetFileName(Path.GetDirectoryName(path)) == Path.GetFileName(frameworks[0]));

    private bool GetsOwnerPoints(string path) => ShowsOwners && Own.Contains(path);

    private bool GetsHostPoints(string path) => ShowsOwners && OwnerPoints.IsOfHost(path);

    private bool GetsResets(string path) => ResetsStatics && StaticsRewriter.Applies(Path.GetFileNameWithoutExtension(path));

    private static bool HasRuntimeAsyncMethod(MetadataReader metadata) => metadata.MethodDefinitions.Any(
        method => metadata.GetMethodDefinition(method).ImplAttributes.HasFlag(System.Reflection.MethodImplAttributes.Async));

    private static bool HasNativeCallOrFinalizer(MetadataReader metadata) => metadata.GetTableRowCount(TableIndex.ModuleRef) > 0
        || metadata.MethodDefinitions.Any(
            method => metadata.StringComparer.Equals(metadata.GetMethodDefinition(method).Name, CollectorStubs.Finalizer));

    private bool NeedsPatch(string path)
    {
        try
        {
            using var image = new PEReader(File.OpenRead(path));
            return image.HasMetadata && (GetsSwitchPoints(path) || GetsOwnerPoints(path)
                || HasNativeCallOrFinalizer(image.GetMetadataReader())
                || (Own.Contains(path) && HasRuntimeAsyncMethod(image.GetMetadataReader())));
        }
        catch (BadImageFormatException)
        {
            // A native library.
            return false;
        }
    }

    private PatchedAssembly? Patch(string path, bool isFramework, IAssemblyResolver resolver, bool keepsSymbols)
    {
        var reading = new ReaderParameters
        {
            AssemblyResolver = resolver,
            InMemory = true,
            SymbolReaderProvider = keepsSymbols ? new DefaultSymbolReaderProvider(throwIfNoSymbol: false) : null,
            ThrowIfSymbolsAreNotMatching = false,
        };
        using ModuleDefinition module = ModuleDefinition.ReadModule(path, reading);
        bool isPatched = !isFramework && NeedsPatch(path);
        if (isPatched)
        {
            bool isPackage = !Own.Contains(path);
            if (!isPackage)
            {
                AsyncStubs.Insert(module.GetTypes().SelectMany(static type => type.Methods));
            }

            Action? showOwners = GetsOwnerPoints(path) ? new OwnerPoints(module, Hook).PlanProgram() : null;
            if (GetsSwitchPoints(path))
            {
                var memory = new HostedMemoryHook(module, Hook);
                new SwitchPoints(module, Hook, isPackage).Insert(memory);
                new UsagePoints(module, Hook, isPackage, Own).Insert(memory.StaticAddresses);
            }

            showOwners?.Invoke();
            if (KeepsFrames && !isPackage)
            {
                new ServicePoints(module, Hook).Insert();
                MethodPoints.Insert(module, Hook);
                LimitOptimization(module);
            }

            if (KeepsFrames)
            {
                new FakePoints(module, Hook).Insert(isPackage);
                new HostPoints(module, Hook).Insert();
                new SqlServerPoints(module).Insert();
            }

            new NativeCallStubs(module, Hook).Insert();
            new CollectorStubs(module, Hook).PatchProgram();
        }

        isPatched |= IsUnpatchedJson(path, isFramework) && JsonClock.Remove(module);
        isPatched |= GetsOnlyOrderPoints(path, isFramework) && OrderPoints.PatchFramework(module, new HostedMemoryHook(module, Hook));
        isPatched |= GetsHostPoints(path) && new OwnerPoints(module, Hook).PatchHost();
        isPatched |= GetsResets(path) && new StaticsRewriter(module, Hook) { ShowsInitializers = !isFramework }.Rewrite();
        return isPatched ? Write(module) : null;
    }

    private static void LimitOptimization(ModuleDefinition module)
    {
        foreach (MethodDefinition method in module.GetTypes().SelectMany(static type => type.Methods).Where(static one => one.HasBody))
        {
            method.ImplAttributes |= method.NoInlining ? 0 : MethodImplAttributes.NoInlining | CoreStateStubs.WasInlinable;

            // An optimized state machine can report an offset without a source line, so a finding would lose the line of its call.
            bool isStateMachine = method.Name == "MoveNext" && IsStateMachine(method.DeclaringType);
            method.ImplAttributes |= isStateMachine ? MethodImplAttributes.NoOptimization : 0;
        }
    }

    // An iterator's state machine differs from a hand-written enumerator only in its attribute.
    private static bool IsStateMachine(Mono.Cecil.TypeDefinition type) =>
        type.Interfaces.Any(static one => one.InterfaceType.Name == "IAsyncStateMachine")
        || type.CustomAttributes.Any(static one => one.AttributeType.Name == "CompilerGeneratedAttribute");

    private static PatchedAssembly Write(ModuleDefinition module)
    {
        FrameworkFolder.DropPrecompiledCode(module);
        MissingConstants.Remove(module);
        using var code = new MemoryStream();
        using var symbols = new MemoryStream();
        bool hasSymbols = module.HasSymbols;
        module.Write(code, hasSymbols ? new() { SymbolStream = symbols, SymbolWriterProvider = new PortablePdbWriterProvider() } : new());
        return new PatchedAssembly(code.ToArray(), hasSymbols ? symbols.ToArray() : null);
    }

    private sealed record Options(
        IReadOnlyList<string> Frameworks, bool FindsRaces, bool ResetsStatics, bool KeepsFrames, bool ShowsOwners);
}
