using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Driver.Builds;

/// <summary>Reads the constant names of Sometimes and Reachable from programs, so that a campaign notices calls that never run.</summary>
internal static class DeclaredProbes
{
    private const string Package = "SimGraph.Checks";
    private const string CheckType = $"{Package}.Check";

    /// <summary>Returns the names in the programs and in the assemblies of their folders that they refer to, sorted.</summary>
    /// <param name="programs">The paths of the assemblies that contain <c>Main</c>.</param>
    public static IReadOnlyList<string> In(IEnumerable<string> programs)
    {
        var names = new SortedSet<string>(StringComparer.Ordinal);
        var visited = new HashSet<string>(StringComparer.Ordinal);
        var pending = new Stack<string>(
            programs.Where(static program => File.Exists(Beside(program, Package)) && !ProgramKind.IsNative(program)));
        while (pending.TryPop(out string? path))
        {
            if (!visited.Add(path) || !File.Exists(path))
            {
                continue;
            }

            using var module = ModuleDefinition.ReadModule(path);
            foreach (AssemblyNameReference reference in module.AssemblyReferences)
            {
                pending.Push(Beside(path, reference.Name));
            }

            if (module.AssemblyReferences.Any(static reference => reference.Name == Package))
            {
                names.UnionWith(module.GetTypes().SelectMany(static type => type.Methods).Where(static one => one.HasBody).SelectMany(In));
            }
        }

        return [.. names];
    }

    private static string Beside(string path, string assembly) => Path.Join(Path.GetDirectoryName(path), $"{assembly}.dll");

    // The name is the last argument. If a branch leads to the call, the string before it is only one of several possible names.
    private static IEnumerable<string> In(MethodDefinition method) =>
        from call in method.Body.Instructions
        where call is
        {
            OpCode.Code: Code.Call,
            Operand: MethodReference { Name: ServiceChecks.Sometimes or ServiceChecks.Reachable, DeclaringType.FullName: CheckType },
            Previous.OpCode.Code: Code.Ldstr,
        }
        where !method.Body.Instructions.Any(other => other.Operand == call)
        select (string)call.Previous.Operand;
}
