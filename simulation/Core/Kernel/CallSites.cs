using System.Diagnostics;
using System.Globalization;
using System.Reflection;

namespace SimGraph.Simulation.Kernel;

/// <summary>The stack of the running code, as far as it is the user's: without the simulator and the base library.</summary>
internal static class CallSites
{
    private const int FramesMax = 12;

    /// <summary>A line for each frame, innermost first; without those of the caller.</summary>
    public static string Capture() => string.Join('\n', new StackTrace(2, fNeedFileInfo: true).GetFrames()
        .Where(static frame => frame.GetMethod()?.DeclaringType?.FullName is { } type
            && !type.StartsWith("System.", StringComparison.Ordinal)
            && !type.StartsWith("SimGraph.Simulation.", StringComparison.Ordinal)
            && !type.StartsWith("SimGraph.Hosting.", StringComparison.Ordinal))
        .Take(FramesMax)
        .Select(static frame => string.Create(
            CultureInfo.InvariantCulture,
            $"    {NameOf(frame.GetMethod()!)} ({Path.GetFileName(frame.GetFileName())}:{frame.GetFileLineNumber()})")));

    // What the compiler makes of an async method, a lambda or a local function is named after the method: Type+<MethodAsync>d__1,
    // <Method>b__2 and the like.
    public static string NameOf(MethodBase method)
    {
        Type type = method.DeclaringType!;
        string name = method.Name;
        while (type.DeclaringType is { } outer && type.Name.StartsWith('<'))
        {
            name = name.StartsWith('<') ? name : type.Name;
            type = outer;
        }

        return $"{type.FullName}.{name.TrimStart('<').Split('>')[0]}";
    }
}
