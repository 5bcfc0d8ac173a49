using System.Diagnostics;
using System.Globalization;
using System.Reflection;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Kernel;

/// <summary>A call by which the code of a run reaches the real machine, and the line that makes it.</summary>
/// <param name="Namespace">The namespace of the called base library member.</param>
/// <param name="Type">The member's type.</param>
/// <param name="Method">The member's name.</param>
/// <param name="Place">The caller's file and line, or its name if it has no symbols; null if no user code is on the stack.</param>
/// <param name="Stack">The frames, from the called member outwards.</param>
internal sealed record OutsideCall(string Namespace, string Type, string Method, string? Place, string Stack)
{
    /// <summary>The member as it is written in source code.</summary>
    public string Name => Method == ".ctor" ? $"new {Type}" : Type is "" ? Method : $"{Type}.{Method}";

    /// <summary>Whether the call is awaited, and only its continuation reaches the real machine.</summary>
    public bool IsAwait { get; private init; }

    /// <summary>Whether code without symbols makes the call, which the user probably cannot change.</summary>
    public bool IsInPackage { get; private init; }

    /// <summary>The type whose static constructor makes the call; null for none.</summary>
    public Type? InitializedType { get; private init; }

    /// <summary>Finds the call on the current stack.</summary>
    public static OutsideCall Find() => In(new StackTrace(1).GetFrames());

    /// <summary>Finds the call on a captured stack.</summary>
    public static OutsideCall In(StackFrame[] stack)
    {
        int first = Array.FindIndex(stack, static frame => !IsOfReport(frame) && !IsOfHook(frame));
        int end = Array.FindIndex(stack, IsScheduler);
        StackFrame[] frames = first < 0 ? [] : stack[first..(end < first ? stack.Length : end)];
        int caller = Array.FindIndex(frames, static frame => !IsOfBaseLibrary(frame));
        StackFrame[] ofDotNet = caller < 0 ? frames : frames[..caller];

        // The end of a task may resume a library, such as Dataflow. That library's call is then the one to replace.
        int ofLibrary = Array.FindLastIndex(ofDotNet, static frame => AssemblyOf(frame) is { } one && one != typeof(Task).Assembly);
        int called = ofLibrary >= 0 ? ofLibrary : Math.Max(0, ofDotNet.Length - 1);
        MethodBase? method = frames.Length > 0 ? frames[called].GetMethod() : null;
        (string type, string name) = method?.DeclaringType is null ? ("code", "unknown") : NamesOf(method);
        return new OutsideCall(
            method?.DeclaringType?.Namespace ?? string.Empty,
            type,
            PublicName(name),
            PlaceIn(frames),
            string.Concat(frames.Skip(called).Select(TextOf)))
        {
            IsInPackage = Array.Find(frames, IsOfUser) is { } nearest && LineOf(nearest) is null,
            InitializedType = Array.Find(frames, static frame => frame.GetMethod() is ConstructorInfo { IsStatic: true })
                ?.GetMethod()!.DeclaringType,
        };
    }

    /// <summary>Describes the await of a suspended async method.</summary>
    /// <param name="called">The async method of .NET that it awaits; null if it awaits a source directly.</param>
    /// <param name="moveNext">The method of its state machine.</param>
    /// <param name="state">The number of the await.</param>
    public static OutsideCall OfAwait(MethodBase? called, MethodBase moveNext, int state)
    {
        (string type, string name) = called is null ? (string.Empty, "ConfigureAwait(false)") : NamesOf(called);
        string caller = CallSites.NameOf(moveNext);
        SourceLines.Line? line = SourceLines.OfAwait(moveNext, state);
        string space = called?.DeclaringType?.Namespace ?? string.Empty;
        return new OutsideCall(space, type, PublicName(name), line?.ToString() ?? caller, TextOf($"   at {caller}()", line))
        {
            IsAwait = true,
        };
    }

    /// <summary>Whether a frame belongs to the reporting mechanism itself.</summary>
    public static bool IsOfReport(StackFrame frame) => frame.GetMethod()?.DeclaringType is { } type
        && (IsOfSimulator(type.Assembly)
            || type.Namespace == "System.Diagnostics.Tracing" || type == typeof(SynchronizationContext));

    // A lambda or a state machine has the names of the type and the method whose source contains it.
    private static (string Type, string Method) NamesOf(MethodBase method)
    {
        Type type = method.DeclaringType!;
        while (type.Name.StartsWith('<') && type.DeclaringType is { } outer)
        {
            type = outer;
        }

        return (type.Name.Split('`')[0], type == method.DeclaringType ? method.Name : CallSites.NameOf(method).Split('.')[^1]);
    }

    private static string TextOf(StackFrame frame) => TextOf(new StackTrace(frame).ToString().TrimEnd(), LineOf(frame));

    private static string TextOf(string call, SourceLines.Line? line) =>
        line is null ? $"{call}\n" : string.Create(CultureInfo.InvariantCulture, $"{call} in {line.File}:line {line.Number}\n");

    private static SourceLines.Line? LineOf(StackFrame frame) =>
        IsOfBaseLibrary(frame) ? null : SourceLines.Of(frame.GetMethod()!, frame.GetILOffset());

    private static string? PlaceIn(StackFrame[] frames)
    {
        StackFrame[] user = [.. frames.Where(IsOfUser)];
        if (user.Length == 0)
        {
            return null;
        }

        if (FileAndLine(user[0]) is { } place)
        {
            return place;
        }

        // The frame has no symbols or was inlined, so also show the nearest caller that has a source line.
        string name = CallSites.NameOf(user[0].GetMethod()!);
        string? outer = user.Select(FileAndLine).FirstOrDefault(static place => place is not null);
        return outer is null ? name : $"{name}, called at {outer}";
    }

    private static string? FileAndLine(StackFrame frame) => LineOf(frame)?.ToString();

    // Short public members are inlined, so the stack shows the internal methods that they call.
    private static string PublicName(string name) => name switch
    {
        "GetResultCore" => "Result",
        "HandleNonSuccessAndDebuggerNotification" => "GetResult",
        "WaitOneNoCheck" => "WaitOne",
        "TimerSetup" or "InitializeWithTimer" => ".ctor",
        _ when name.EndsWith("Core", StringComparison.Ordinal) => name[..^4],
        _ => name,
    };

    private static bool IsOfHook(StackFrame frame) =>
        frame.GetMethod()?.DeclaringType?.FullName is PatchedFiles.HookType or PatchedFiles.BridgeType;

    private static bool IsScheduler(StackFrame frame) =>
        frame.GetMethod() is { Name: "Step" or "FireNext" } method && method.DeclaringType == typeof(Scheduler);

    private static bool IsOfUser(StackFrame frame) => !IsOfBaseLibrary(frame) && AssemblyOf(frame) is { } assembly
        && !IsOfSimulator(assembly) && assembly != typeof(Runtime.IPlatform).Assembly;

    private static bool IsOfSimulator(Assembly assembly) =>
        assembly == typeof(World).Assembly || (PatchedRuntime.IsLoaded && assembly == PatchedRuntime.PackageAssembly);

    private static bool IsOfBaseLibrary(StackFrame frame) => AssemblyOf(frame) is not { } assembly || DotNetCode.Includes(assembly);

    private static Assembly? AssemblyOf(StackFrame frame) => frame.GetMethod()?.Module.Assembly;
}
