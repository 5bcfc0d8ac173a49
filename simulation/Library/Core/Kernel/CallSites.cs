using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace SimGraph.Simulation.Kernel;

/// <summary>Captures the user's frames of the current stack, omitting the simulator and the base library.</summary>
internal static class CallSites
{
    private const int FramesMax = 12, FramesOfPackageMax = 3, LinesMax = 3;

    /// <summary>
    /// Returns one line per frame, innermost first, from the caller's caller to the async method that has resumed. Of a package, it has
    /// only the innermost frames, so that its callers fit too.
    /// </summary>
    public static string Capture()
    {
        Dictionary<Assembly, int> counts = [];
        bool Fits(Assembly assembly) =>
            (counts[assembly] = counts.GetValueOrDefault(assembly) + 1) <= FramesOfPackageMax || CodeOwners.IsOfUser(assembly);

        IEnumerable<StackFrame> frames = OwnFramesOf(new StackTrace(2, fNeedFileInfo: true));
        return string.Join('\n', frames.Where(frame => Fits(frame.GetMethod()!.Module.Assembly)).Take(FramesMax).Select(TextOf));
    }

    /// <summary>
    /// Returns the methods of the user and of packages in the current step, innermost first. The last is never inlined, so every process
    /// agrees on it.
    /// </summary>
    public static MethodBase[] OwnMethods() => [.. OwnFramesOf(new StackTrace()).Select(static frame => frame.GetMethod()!)];

    /// <summary>
    /// Returns the innermost frame of the user's code in an exception, or else of a package; null if it has neither. For a mistake such as
    /// a null reference, it is the innermost of either.
    /// </summary>
    public static CodeFrame? ThrowerOf(Exception exception) =>
        new[] { exception.GetBaseException(), exception }.SelectMany(static one => new StackTrace(one).GetFrames())
            .Where(static frame => frame.GetMethod() is { } method && IsOwn(method.DeclaringType)
                && method.Module != typeof(Runtime.IPlatform).Module)
            .OrderByDescending(frame => Exceptions.Misuse.Is(exception.GetBaseException()) || CodeOwners.IsOfUser(frame.GetMethod()!))
            .Select(static frame =>
                new CodeFrame(NameOf(frame.GetMethod()!), SourceLines.Of(frame.GetMethod()!, frame.GetILOffset())?.ToString()))
            .FirstOrDefault();

    /// <summary>Returns the first lines of the user's code that an exception has passed; null without symbols.</summary>
    public static string? LinesOf(Exception exception) => string.Join(" from ", new StackTrace(exception).GetFrames()
        .Where(static frame => frame.GetMethod() is { } method && CodeOwners.IsOfUser(method))
        .Select(static frame => SourceLines.Of(frame.GetMethod()!, frame.GetILOffset())).OfType<SourceLines.Line>()
        .Distinct().Take(LinesMax)) is [_, ..] lines ? lines : null;

    /// <summary>Returns the methods that an exception has passed, from its thrower to the one that has last caught it.</summary>
    public static IEnumerable<MethodBase> MethodsOf(Exception exception) =>
        new StackTrace(exception).GetFrames().Select(static frame => frame.GetMethod()).OfType<MethodBase>();

    /// <summary>Whether a type is the user's or that of a package: neither .NET nor the simulator.</summary>
    public static bool IsOwn(Type? type) => type?.FullName is { } name && !DotNetCode.Includes(type.Assembly)
        && name.Split('.', 3) is not ["SimGraph", "Simulation" or "Posix" or "Rules" or "Hosting", _];

    // Recovers the source method's name from the compiler's names for async methods, lambdas and local functions, such as
    // Type+<MethodAsync>d__1 and <Method>b__2.
    public static string NameOf(MethodBase method)
    {
        Type type = method.DeclaringType!;
        string name = method.Name;
        while (type.DeclaringType is { } outer && type.Name.StartsWith('<'))
        {
            // Reflection escapes a comma in the name of a type.
            name = name.StartsWith('<') ? name : type.Name.Replace("\\,", ",", StringComparison.Ordinal);
            type = outer;
        }

        type = type.IsConstructedGenericType ? type.GetGenericTypeDefinition() : type;
        return $"{type.FullName}.{UpToClosingBracket(name.TrimStart('<'))}";
    }

    private static IEnumerable<StackFrame> OwnFramesOf(StackTrace stack) => stack.GetFrames()
        .TakeWhile(static frame => frame.GetMethod() is not { Name: nameof(Scheduler.Run) } run || run.DeclaringType != typeof(Scheduler))
        .TakeWhile(static frame => frame.GetMethod()?.DeclaringType?.Name != "AsyncStateMachineBox`1")
        .Where(static frame => !IsStubOfAsyncMethod(frame))
        .Where(static frame => frame.GetMethod()?.DeclaringType is { Namespace: not "SimGraph.Runtime.Pooling" } type && IsOwn(type));

    private static string TextOf(StackFrame frame) => $"    {NameOf(frame.GetMethod()!)}"
        + (frame.GetFileName() is { } file ? $" ({new SourceLines.Line(file, frame.GetFileLineNumber())})" : string.Empty);

    private static bool IsStubOfAsyncMethod(StackFrame frame) =>
        frame.GetFileLineNumber() == 0 && frame.GetMethod()?.IsDefined(typeof(AsyncStateMachineAttribute)) is true;

    // The name of an explicit implementation may have brackets of its own, as in <IHandler<Order>-HandleAsync>d__1.
    private static string UpToClosingBracket(string name)
    {
        int depth = 0;
        for (int i = 0; i < name.Length; i++)
        {
            if (name[i] == '<')
            {
                depth++;
            }
            else if (name[i] == '>' && --depth < 0)
            {
                return name[..i];
            }
        }

        return name;
    }
}
