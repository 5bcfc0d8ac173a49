// The steps that put assemblies under Coyote's control. Their copies only get hooks, because they run on a patched .NET. Coyote's runtime
// is changed last.

using Microsoft.Coyote;
using Microsoft.Coyote.Rewriting;
using Mono.Cecil;
using SimGraph.InterceptionPatcher.Rewriting;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.CoyoteRewriter;

/// <summary>Rewrites assemblies of a test project.</summary>
/// <param name="output">The output folder of the project.</param>
/// <param name="assemblies">
/// Each is <c>FILE=SWITCHES</c>. An assembly may occur twice, and without <see cref="Switches"/>: those of <c>*</c> then apply.
/// </param>
internal sealed class Rewriting(string output, string[] assemblies)
{
    private const string Runtime = "SimGraph.Runtime.dll";
    private const string Package = CoyoteModule.Package + ".dll";
    private const string Default = "*";

    private readonly string _output = Path.TrimEndingDirectorySeparator(Path.GetFullPath(output));

    // The build names the test assembly last.
    private readonly string _tests = assemblies[^1][..assemblies[^1].LastIndexOf('=')];

    private readonly ILookup<string, string> _switches = assemblies.ToLookup(
        static one => one[..one.LastIndexOf('=')], static one => one[(one.LastIndexOf('=') + 1)..], StringComparer.OrdinalIgnoreCase);

    private string[] Files => [.. _switches.Select(static one => one.Key).Where(static file => file != Default)];

    /// <summary>Writes rewritten copies to the folder from which <c>CoyoteTest</c> loads them. Prints errors as a build does.</summary>
    /// <returns>The exit code.</returns>
    internal int MakeCopies()
    {
        string folder = Path.Join(_output, Simulation.Kernel.Interception.PatchedFiles.CoyoteFolder);
        if (Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }

        if (Array.Find(Files, file => !File.Exists(Path.Join(_output, file))) is { } missing)
        {
            return Fail($"there is no {missing} in {_output}; an item CoyoteAssembly takes the file name of an assembly in the output");
        }

        Directory.CreateDirectory(folder);
        try
        {
            WriteCopies(folder);
        }
        catch (Exception exception) when (exception is AssemblyResolutionException or BadImageFormatException or NotSupportedException)
        {
            return Fail($"{exception.GetType().Name}: {exception.Message}");
        }

        if (CoyoteModule.ChangeAll(folder, Console.Out) != 0)
        {
            return 1;
        }

        // `simgraph-tools mutants` repeats the call with these arguments.
        File.WriteAllLines(Path.Join(folder, "complete"), assemblies);
        return 0;
    }

    private static int Fail(string problem)
    {
        Console.WriteLine(
            $"SimGraph.Coyote: error FINE006: the assemblies cannot be rewritten for Coyote: {problem.ReplaceLineEndings(" ")}");
        return 1;
    }

    // RewritingEngine.IsAssemblyRewritten looks for this attribute.
    private static void MarkAsRewritten(ModuleDefinition module)
    {
        Type mark = typeof(RewritingSignatureAttribute);
        var version = new CustomAttributeArgument(module.TypeSystem.String, $"{mark.Assembly.GetName().Version}");
        if (!module.Assembly.CustomAttributes.Any(attribute => attribute.AttributeType.FullName == mark.FullName))
        {
            MethodReference constructor = module.ImportReference(mark.GetConstructors().Single());
            module.Assembly.CustomAttributes.Add(new CustomAttribute(constructor) { ConstructorArguments = { version, version } });
        }
    }

    private void WriteCopies(string folder)
    {
        string[] coyote = [typeof(RewritingEngine).Assembly.Location, typeof(Configuration).Assembly.Location];
        Array.ForEach(coyote, file => File.Copy(file, Path.Join(folder, Path.GetFileName(file))));
        var others = new OtherUses(Files);
        foreach (string file in Files)
        {
            using var copy = new ModuleFile(Path.Join(_output, file));
            Switches? switches = SwitchesOf(file) ?? (file is Package or Runtime ? null : SwitchesOf(Default) ?? Switches.Memory);
            if (file != Package)
            {
                EndHooks.NoteUnawaitedCalls(copy.Module);
            }

            if (switches == Switches.Watched)
            {
                AccessHooks.AddTo(copy.Module);
            }

            if (switches is null)
            {
                SchedulingPoints.AddHiddenTo(copy.Module);
            }
            else
            {
                SchedulingPoints.AddTo(copy.Module, others, atMemory: switches != Switches.Locks);
            }

            if (file != Package)
            {
                EndHooks.TrackTasks(copy.Module);
            }

            EndHooks.GuardHandlers(copy.Module);
            if (file is not (Package or Runtime) && copy.Module.GetType(PatchedFiles.BridgeType) is null)
            {
                new StaticFieldRewriter(HookBridge.In(copy.Module), isOfTests: file == _tests).Rewrite();
            }

            MarkAsRewritten(copy.Module);
            copy.Save(Path.Join(folder, file));
        }
    }

    private Switches? SwitchesOf(string file) => _switches[file].LastOrDefault(static name => name.Length > 0) switch
    {
        null => null,
        var name when Enum.TryParse(name, ignoreCase: true, out Switches known) && Enum.IsDefined(known) => known,
        var name => throw new NotSupportedException($"threads can switch at Memory or at Locks, not at '{name}'"),
    };
}
