using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace SimGraph.CoyoteRewriter;

/// <summary>The copy of Coyote's runtime, which is changed to call the classes in simulation/Library/Coyote/Hooks.</summary>
internal sealed class CoyoteModule(ModuleDefinition module)
{
    /// <summary>The assembly with the hooks.</summary>
    internal const string Package = "SimGraph.Coyote";

    internal const string Hooks = Package + ".Hooks";

    /// <summary>The changes rely on how this version works, which finding the same calls in another one would not prove.</summary>
    private static readonly Version Supported = new(1, 7, 11, 0);

    internal TypeSystem Types => module.TypeSystem;

    /// <summary>Changes the copies in a folder.</summary>
    /// <param name="folder">Has the rewritten assemblies.</param>
    /// <param name="output">Receives the error if Coyote has another version.</param>
    /// <returns>The exit code.</returns>
    internal static int ChangeAll(string folder, TextWriter output)
    {
        string runtime = Path.Join(folder, "Microsoft.Coyote.dll");
        Version? found = System.Reflection.AssemblyName.GetAssemblyName(runtime).Version;
        if (found != Supported)
        {
            output.WriteLine(
                $"{runtime}: error FINE005: the build can change only Coyote {Supported}, not {found}; restore that version, or check "
                + "ThreadHooks, ChoiceHooks and CoyoteShortcuts against the new code and change CoyoteModule.Supported");
            return 1;
        }

        using var file = new ModuleFile(runtime);
        var copy = new CoyoteModule(file.Module);
        ThreadHooks.AddTo(copy);
        CoyoteShortcuts.AddTo(copy);
        ChoiceHooks.AddTo(copy);
        file.Save(runtime);
        PublishHooks(Path.Join(folder, Package + ".dll"));
        return 0;
    }

    internal static bool IsCallOf(Instruction instruction, string type, string method) =>
        instruction.Operand is MethodReference called && called.DeclaringType.Name == type && called.Name == method;

    internal static MethodReference HookOf(
        ModuleDefinition module, string type, string name, TypeReference result, params TypeReference[] parameters)
    {
        if (!module.AssemblyReferences.Any(static reference => reference.Name == Package))
        {
            module.AssemblyReferences.Add(new AssemblyNameReference(Package, new Version(0, 0, 0, 0)));
        }

        AssemblyNameReference package = module.AssemblyReferences.First(static reference => reference.Name == Package);
        var hook = new MethodReference(name, result, new TypeReference(Hooks, type, module, package));
        Array.ForEach(parameters, parameter => hook.Parameters.Add(new ParameterDefinition(parameter)));
        return hook;
    }

    internal TypeDefinition TypeOf(string name) => module.GetType($"Microsoft.Coyote.{name}");

    internal void Edit(string type, string method, Action<MethodBody> edit)
    {
        MethodBody body = TypeOf(type).Methods.Single(one => one.Name == method).Body;
        body.SimplifyMacros();
        edit(body);
        body.OptimizeMacros();
    }

    internal MethodReference Hook(string type, string name, TypeReference result, params TypeReference[] parameters) =>
        HookOf(module, type, name, result, parameters);

    // Other assemblies call the hooks, but only the rewritten copy shows them: they are no API of the package.
    private static void PublishHooks(string path)
    {
        using var file = new ModuleFile(path);
        foreach (TypeDefinition type in file.Module.Types.Where(static type => type.Namespace.StartsWith(Hooks, StringComparison.Ordinal)))
        {
            type.IsPublic = true;
        }

        file.Save(path);
    }
}
