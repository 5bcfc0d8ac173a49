// Optimized code has no frames for inlined methods, and which code is optimized depends on how long the operating system process has run.
// Programs send stack traces in messages, whose sizes are part of a run. So a program's stack traces omit the frames of the framework and
// of packages that the JIT compiler could remove. The simulator's own reports show all frames.

using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using SimGraph.Hosting.Guest.Runtime.Processes;

namespace SimGraph.Hosting.Guest.Runtime.Reuse;

/// <summary>Selects the frames that a hosted program sees in the text of a stack trace.</summary>
internal static class StableFrames
{
    private static readonly ConditionalWeakTable<Assembly, StrongBox<bool>> IsOwnCode = [];

    // A compiled expression has a number in its name that grows in a warm process. Reflection generates a stub for the second call of a
    // method, and a collection discards it.
    public static bool Contains(MethodBase method) => method is not DynamicMethod && IsKeptByCompiler(method);

    private static bool IsKeptByCompiler(MethodBase method) =>
        method.MethodImplementationFlags.HasFlag(MethodImplAttributes.NoInlining)
        || (method.Name == nameof(IAsyncStateMachine.MoveNext) && typeof(IAsyncStateMachine).IsAssignableFrom(method.DeclaringType))
        || IsOwnCode.GetValue(method.Module.Assembly, static assembly => new StrongBox<bool>(IsOwn(assembly))).Value;

    private static bool IsOwn(Assembly assembly) =>
        ProcessAssemblies.Locate(assembly) is { Length: > 0 } path && ProcessAssemblies.Of(assembly)!.IsOwn(path);
}
