using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace SimGraph.RewriteCheck;

/// <summary>A copy of an assembly of Coyote, which is changed to call the classes in properties/Coyote/Engine/Threads.</summary>
internal sealed class CoyoteModule(ModuleDefinition module, AssemblyNameReference tests)
{
    /// <summary>The changes rely on how this version works, which finding the same calls in another one would not prove.</summary>
    private static readonly Version Supported = new(1, 7, 11, 0);

    internal TypeSystem Types => module.TypeSystem;

    /// <summary>Changes the copies in the output of a test project, unless they have the calls already.</summary>
    /// <param name="folder">The output.</param>
    /// <param name="tests">The name of the project's assembly, which defines the classes.</param>
    /// <param name="output">Receives the error if Coyote has another version.</param>
    /// <returns>The exit code.</returns>
    internal static int ChangeAll(string folder, string tests, TextWriter output)
    {
        string runtime = Path.Join(folder, "Microsoft.Coyote.dll");
        Version? found = System.Reflection.AssemblyName.GetAssemblyName(runtime).Version;
        if (found != Supported)
        {
            output.WriteLine(
                $"{runtime}: error FINE005: the build can change only Coyote {Supported}, not {found}; restore that version, or check "
                + "ThreadHooks and CoyoteShortcuts against the new code and change CoyoteModule.Supported");
            return 1;
        }

        Change(runtime, tests, ThreadHooks.AddTo, CoyoteShortcuts.AddToRuntime);
        Change(Path.Join(folder, "Microsoft.Coyote.Test.dll"), tests, CoyoteShortcuts.AddToReplacements);
        return 0;
    }

    internal static bool IsCallOf(Instruction instruction, string type, string method) =>
        instruction.Operand is MethodReference called && called.DeclaringType.Name == type && called.Name == method;

    internal TypeDefinition TypeOf(string name) => module.GetType($"Microsoft.Coyote.{name}");

    internal void Edit(string type, string method, Action<MethodBody> edit)
    {
        MethodBody body = TypeOf(type).Methods.Single(one => one.Name == method).Body;
        body.SimplifyMacros();
        edit(body);
        body.OptimizeMacros();
    }

    internal MethodReference Hook(string type, string name, TypeReference result, params TypeReference[] parameters)
    {
        var hook = new MethodReference(name, result, new TypeReference("SimGraph.Coyote.Tests.Engine.Threads", type, module, tests));
        Array.ForEach(parameters, parameter => hook.Parameters.Add(new ParameterDefinition(parameter)));
        return hook;
    }

    private static void Change(string path, string tests, params Action<CoyoteModule>[] passes)
    {
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(Path.GetDirectoryName(path));
        using var module = ModuleDefinition.ReadModule(path, new ReaderParameters { AssemblyResolver = resolver, InMemory = true });
        if (module.AssemblyReferences.Any(reference => reference.Name == tests))
        {
            return;
        }

        var reference = new AssemblyNameReference(tests, new Version(0, 0, 0, 0));
        module.AssemblyReferences.Add(reference);
        Array.ForEach(passes, pass => pass(new CoyoteModule(module, reference)));

        // The copy may be a link to the file of the package, which must not change.
        module.Write(path + ".new");
        File.Move(path + ".new", path, overwrite: true);
    }
}
