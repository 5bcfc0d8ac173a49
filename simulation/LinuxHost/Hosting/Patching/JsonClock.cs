// System.Text.Json dates the entries of its cache of accessors, and uses a clock for nothing else. That cache survives in a warm process,
// so the number of readings depends on earlier runs, and each reading would advance the simulated clock. The calls themselves are
// replaced, because the stack cannot tell them from those of a user's constructor or converter that has been inlined.

using System.Diagnostics;
using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.InterceptionPatcher.Editing;

namespace SimGraph.Hosting.Patching;

/// <summary>Makes the JSON library read a constant instead of a clock. The entries of its cache then never expire.</summary>
internal static class JsonClock
{
    public const string File = "System.Text.Json.dll";

    /// <summary>Returns whether any code has changed.</summary>
    public static bool Remove(ModuleDefinition json)
    {
        bool hasChanged = false;
        IEnumerable<MethodDefinition> methods = json.GetTypes().SelectMany(static type => type.Methods).Where(static one => one.HasBody);
        foreach (Instruction call in methods.SelectMany(CodeInsertion.Callees))
        {
            var called = (MethodReference)call.Operand;
            if (ConstantFor(called) is { } field)
            {
                // This instruction is as long as a call, so all jumps still fit.
                (call.OpCode, call.Operand) = (OpCodes.Ldsfld, new FieldReference(field, called.ReturnType, called.DeclaringType));
                hasChanged = true;
            }
        }

        return hasChanged;
    }

    private static string? ConstantFor(MethodReference called) => (called.DeclaringType.Name, called.Name) switch
    {
        (nameof(DateTime), "get_UtcNow") => nameof(DateTime.MinValue),
        (nameof(Stopwatch), nameof(Stopwatch.GetTimestamp)) => nameof(Stopwatch.Frequency),
        _ => null,
    };
}
