using System.Diagnostics;
using System.Globalization;
using System.Reflection;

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

    /// <summary>Finds the call on the current stack.</summary>
    public static OutsideCall Find() => In(new StackTrace(1).GetFrames());

    /// <summary>Finds the call on a captured stack.</summary>
    public static OutsideCall In(StackFrame[] stack)
    {
        int first = Array.FindIndex(stack, static frame => !IsOfReport(frame));
        int end = Array.FindIndex(stack, IsScheduler);
        StackFrame[] frames = first < 0 ? [] : stack[first..(end < first ? stack.Length : end)];
        int caller = Array.FindIndex(frames, static frame => !IsOfBaseLibrary(frame));
        int called = Math.Max(0, (caller < 0 ? frames.Length : caller) - 1);
        MethodBase? method = frames.Length > 0 ? frames[called].GetMethod() : null;
        return new OutsideCall(
            method?.DeclaringType?.Namespace ?? string.Empty,
            method?.DeclaringType?.Name.Split('`')[0] ?? "code",
            PublicName(method?.Name ?? "unknown"),
            PlaceIn(frames),
            string.Concat(frames.Skip(called).Select(TextOf)));
    }

    /// <summary>Describes the await of a suspended async method.</summary>
    /// <param name="called">The async method of .NET that it awaits; null if it awaits a source directly.</param>
    /// <param name="moveNext">The method of its state machine.</param>
    /// <param name="state">The number of the await.</param>
    public static OutsideCall OfAwait(MethodBase? called, MethodBase moveNext, int state)
    {
        string[] name = called is null ? ["", "", "ConfigureAwait(false)"] : CallSites.NameOf(called).Split('.');
        string caller = CallSites.NameOf(moveNext);
        SourceLines.Line? line = SourceLines.OfAwait(moveNext, state);
        return new OutsideCall(
            string.Join('.', name[..^2]), name[^2].Split('`')[0], name[^1], line?.ToString() ?? caller, TextOf($"   at {caller}()", line))
        {
            IsAwait = true,
        };
    }

    /// <summary>Whether code outside the core library, such as a channel, is queuing a work item to the thread pool.</summary>
    public static bool IsQueuedByLibrary(StackFrame[] stack) =>
        Array.Find(stack, static frame => !IsOfReport(frame) && !IsOfThreadPool(frame)) is { } queuing
        && AssemblyOf(queuing) != typeof(ThreadPool).Assembly;

    /// <summary>Whether the cancellation callback of a channel is queuing a work item to the thread pool.</summary>
    public static bool IsQueuedByCancelledChannel(StackFrame[] stack)
    {
        StackFrame[] queuing = [.. stack.SkipWhile(static frame => IsOfReport(frame) || IsOfThreadPool(frame))];
        int caller = Array.FindIndex(queuing, static frame => !IsOfType(frame, "System.Threading.Channels."));
        return caller > 0 && IsOfType(queuing[caller], "System.Threading.CancellationToken");
    }

    private static bool IsOfThreadPool(StackFrame frame) => IsOfType(frame, "System.Threading.ThreadPool");

    private static bool IsOfType(StackFrame frame, string prefix) =>
        frame.GetMethod()?.DeclaringType?.FullName?.StartsWith(prefix, StringComparison.Ordinal) is true;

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

    // True for the frames of the reporting mechanism itself.
    private static bool IsOfReport(StackFrame frame) => frame.GetMethod()?.DeclaringType is { } type
        && (type.Assembly == typeof(World).Assembly
            || type.Namespace == "System.Diagnostics.Tracing" || type == typeof(SynchronizationContext));

    private static bool IsScheduler(StackFrame frame) =>
        frame.GetMethod() is { Name: "Step" or "FireNext" } method && method.DeclaringType == typeof(Scheduler);

    private static bool IsOfUser(StackFrame frame) => !IsOfBaseLibrary(frame) && AssemblyOf(frame) is { } assembly
        && assembly != typeof(World).Assembly && assembly != typeof(Runtime.IPlatform).Assembly;

    private static bool IsOfBaseLibrary(StackFrame frame) =>
        AssemblyOf(frame)?.GetName().Name is not { } name || name == "System" || name.StartsWith("System.", StringComparison.Ordinal);

    private static Assembly? AssemblyOf(StackFrame frame) => frame.GetMethod()?.Module.Assembly;
}
