using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using Mono.Cecil.Cil;
using SimGraph.InterceptionPatcher.Accesses;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.InterceptionPatcher.Rewriting;
using static Mono.Cecil.Cil.Instruction;
using MethodDefinition = Mono.Cecil.MethodDefinition;
using ModuleDefinition = Mono.Cecil.ModuleDefinition;

namespace SimGraph.InterceptionPatcher;

/// <summary>The changes to the assemblies of .NET.</summary>
/// <param name="stubs">The detours of each package. A thread asks the last ones first.</param>
/// <param name="servesRuns">Whether the project has the package SimGraph.Interception, and not only SimGraph.Coyote.</param>
internal sealed class FrameworkPatch(DetourStubs[] stubs, bool servesRuns)
{
    public string Stamp => string.Join('\n', stubs.Select(static one => one.Stamp));

    /// <summary>Writes the patched assemblies of a framework to another folder, and returns their names.</summary>
    /// <exception cref="MissingMemberException">This version of .NET lacks a method that must be patched.</exception>
    public string[] Apply(string source, string target)
    {
        using var installed = new FrameworkFolder(source);
        using var copy = new FrameworkFolder(target);
        string[] guarded = !servesRuns ? []
            : [.. installed.Assemblies.Where(file =>
            AssemblyRewriter.WithState.Contains(file[..^4]) || NeedsGuards(installed, Path.Join(source, file)))];
        string[] ordering = servesRuns ? [.. installed.Assemblies.Where(Synchronizes)] : [];
        Dictionary<string, ModuleDefinition> modules =
            stubs.SelectMany(static one => one.Files).Union(guarded).Union(ordering).ToDictionary(static file => file, installed.Read);
        ModuleDefinition core = modules[Detour.CoreFile];
        var hooks = HookBridge.InCore(core);
        FixHashSeeds(core);
        if (stubs.SelectMany(one => one.Insert(modules)).ToArray() is [_, ..] missing)
        {
            throw new MissingMemberException(string.Join(", ", missing));
        }

        foreach (string file in guarded)
        {
            if (file == Detour.CoreFile)
            {
                WriteGuards.Insert(hooks);
                new NativeGuards(hooks).Insert();
                HideContext(core, hooks);
                new OrderPoints(core, new BridgedMemoryHook(hooks)) { HasAccessPoints = false }.PatchCore();
            }
            else
            {
                AssemblyRewriter.Rewrite(modules[file], Origin.Framework);
            }
        }

        Array.ForEach(ordering, file => OrderPoints.PatchFramework(modules[file], new BridgedMemoryHook(HookBridge.In(modules[file]))));
        modules.ToList().ForEach(one => copy.Replace(one.Value, one.Key));
        return [.. modules.Keys];
    }

    // These pass data between the threads of a program without monitors, which a run sees everywhere.
    private static bool Synchronizes(string file) => file[..^4] is "System.Threading" or "System.Threading.Channels"
        or "System.Threading.Tasks.Parallel" or "System.Threading.Tasks.Dataflow" or "System.Linq.Parallel"
        or "System.Collections.Concurrent" or "System.Collections.Immutable" or "System.IO.Pipelines";

    private static bool NeedsGuards(FrameworkFolder folder, string path)
    {
        using var image = new PEReader(File.OpenRead(path));
        if (!image.HasMetadata)
        {
            return false;
        }

        MetadataReader metadata = image.GetMetadataReader();
        using ModuleDefinition module = folder.Read(Path.GetFileName(path));
        return metadata.MethodDefinitions.Select(method => metadata.GetMethodDefinition(method).GetImport()).Any(import =>
            !import.Module.IsNil && NativeGuards.IsNeeded(
                Path.GetFileNameWithoutExtension(path),
                metadata.GetString(metadata.GetModuleReference(import.Module).Name),
                metadata.GetString(import.Name))) || WriteGuards.TargetsIn(module).Any();
    }

    // Only an await may return to the context of the simulator. These post other work to it, which a server gives to the pool.
    private static void HideContext(ModuleDefinition core, HookBridge hooks) => Array.ForEach(
        [
            core.Find("System.Progress`1", ".ctor"), core.Find("System.Threading.Tasks.SynchronizationContextTaskScheduler", ".ctor"),
            core.Find("System.Runtime.CompilerServices.YieldAwaitable/YieldAwaiter", "QueueContinuation", "Action", "Boolean"),
        ],
        new CallRedirects(hooks).Insert);

    // Gives strings and HashCode the same hashes in every process. Otherwise a seed would not repeat its run if a package loops over a
    // hashed collection. Tables outlive runs, so this applies to the whole process.
    private static void FixHashSeeds(ModuleDefinition core)
    {
        const int Seed = 0x5EED;
        static void Return(MethodDefinition method, Instruction value) =>
            CodeInsertion.InsertFirst(method, _ => [value, Create(OpCodes.Ret)]);
        Return(core.Find("System.Marvin", "GenerateSeed"), Create(OpCodes.Ldc_I8, (long)Seed));
        Return(core.Find("System.HashCode", "GenerateGlobalSeed"), Create(OpCodes.Ldc_I4, Seed));
        DelegateHashes.RemoveAddresses(core);
    }
}
